"""The configuration, and numbers and times of backups, the nightly clean-up, the doctor and the page 系统状态."""

from datetime import timedelta

from flask import current_app

from xiqiao.config import Settings

#: Number of backups that are kept, including those made by hand.
BACKUPS_KEPT = 30
#: Number of restorable backups that a full disk never pushes out.
FEWEST_BACKUPS = 3
#: Time after which the nightly job is given up. The first backup on a slow disk may take hours.
LONGEST_NIGHT = timedelta(hours=12)
#: Time for which failed sign-ins are kept.
FAILED_ATTEMPTS_KEPT = timedelta(days=7)
#: Time for which expired sessions and slips, finished jobs and sent messages are kept.
FINISHED_KEPT = timedelta(days=30)
#: Lengths of the lists on the page 系统状态.
BACKUPS_LISTED = 10
JOBS_LISTED = 20
MESSAGES_LISTED = 10
#: Bytes of free disk space below which the doctor reports an error.
LEAST_FREE_BYTES = 1 << 30
#: The doctor warns this long before a certificate expires, since a new one takes weeks to get.
CERTIFICATE_WARNING_WITHIN = timedelta(days=21)
#: This long before it expires, the warning becomes an error.
CERTIFICATE_ERROR_WITHIN = timedelta(days=7)
#: Age of the newest backup from which the doctor reports an error. It allows for one failed night.
LONGEST_BACKUP_AGE = timedelta(days=2)
#: Time after a new key for which the doctor reminds people to issue cards again.
NEW_KEY_REMINDER_TIME = timedelta(days=30)
#: Time for which the dashboards tell of a restore.
RESTORE_REMINDER_TIME = timedelta(days=7)
#: Time for which 系统状态 names an attachment that was put back from a backup.
REPAIRED_SHOWN = timedelta(days=30)


def settings() -> Settings:
    configured: Settings = current_app.config["SETTINGS"]
    return configured
