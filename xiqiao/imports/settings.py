"""Limits of uploaded lists."""

from datetime import timedelta

MEGABYTE = 1024 * 1024
#: Greatest size of an uploaded file.
LARGEST_MEGABYTES = 10
LARGEST = LARGEST_MEGABYTES * MEGABYTE
#: Greatest size of a .csv or .ics file, which is checked during the upload.
LARGEST_TEXT_MEGABYTES = 2
LARGEST_TEXT = LARGEST_TEXT_MEGABYTES * MEGABYTE
#: Days for which a list waits for answers and confirmation.
KEPT_DAYS = 30
#: Time after which the reading of a list is given up, including its unpacking.
LONGEST_READING = timedelta(minutes=2)
