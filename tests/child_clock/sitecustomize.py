"""Give a Python program that a test starts the clock of the test run (`tests/clock.py`)."""

import os
import sys
import time
from importlib.util import find_spec

if find_spec("time_machine"):  # the system's Python, which only opens WebKit's window, lacks it
    sys.modules["pytest"] = None  # or time-machine imports it, which slows down every start
    import time_machine

    del sys.modules["pytest"]
    time_machine.travel(time.time() + float(os.environ["XIQIAO_TESTS_CLOCK_OFFSET"])).start()
    time.time()  # it ticks from the first reading on
