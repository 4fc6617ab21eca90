"""The default demonstration: one story that is believable on any day.

The town has rated its hundred stations. Three that missed a star are being judged again, and 东一 prepares its party
day. All days count from today, and step to working days.
"""
