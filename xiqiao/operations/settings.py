"""Numbers and times of backups, of the doctor and of the page 系统状态."""

from datetime import timedelta

#: Number of backups that are kept, including those made by hand.
BACKUPS_KEPT = 30
#: Lengths of the lists on the page 系统状态.
BACKUPS_LISTED = 10
JOBS_LISTED = 20
MESSAGES_LISTED = 10
#: Bytes of free disk space below which the doctor reports a fault.
FREE_WANTED = 1 << 30
#: A new certificate takes weeks to get; without a valid one no phone opens a page.
CERTIFICATE_WARNS = timedelta(days=21)
CERTIFICATE_ENDS = timedelta(days=7)
#: One night may fail without a warning.
BACKUP_AGE = timedelta(days=2)
#: Time after a new key for which the doctor reminds people to issue cards again.
KEY_IS_NEW = timedelta(days=30)
