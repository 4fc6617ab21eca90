"""Outreach (直联): teams of officials visit the villages.

Each team visits its village on a fixed weekday (驻点), which is stored as a calendar series. In a themed campaign
(主题直联), stored as an event, all teams visit under one theme. A team's note is a `Visit`, and can become a matter.
"""
