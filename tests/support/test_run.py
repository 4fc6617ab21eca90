"""The conditions of a test run: its clock, and which deprecations fail a test."""

import subprocess
import sys
import time
import warnings
from datetime import timedelta

import pytest

from tests.clock import START
from xiqiao.core.clock import now


def test_shifted_test_clock_also_applies_to_subprocesses():
    assert START < now() < START + timedelta(days=1)
    command = [sys.executable, "-c", "import time; print(time.time())"]
    assert time.time() - 1 < float(subprocess.check_output(command)) < time.time() + 1


def test_deprecation_warning_is_an_error_only_in_our_own_code():
    def warn_in(module):
        warnings.warn_explicit("old", DeprecationWarning, "file.py", 1, module=module)

    for library in ("pypinyin.pinyin_dict", "flask_login.login_manager", "wsgiref.handlers"):
        warn_in(library)
    for ours in ("xiqiao.core.clock", "tests.support.cast", "wsgi", "0098_drafts_with_files_py", "<string>"):
        with pytest.raises(DeprecationWarning):
            warn_in(ours)
