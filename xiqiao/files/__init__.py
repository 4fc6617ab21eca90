"""附件: files under `instance/files`, each named by the digest of its content.

A feature checks who may read its files, and sends them (`send`). There is no common URL for all files.
"""
