"""Background jobs and outgoing messages, which `xiqiao work` processes.

An action adds a Job or an Outbox row in its own transaction, so nothing is sent for an action that was not saved.
The worker retries failures, but never repeats a message that may have arrived (`outbox`).
"""
