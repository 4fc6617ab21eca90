"""The WSGI entry point: `python -m xiqiao.serving 127.0.0.1 5000 wsgi:app`, or any other WSGI server."""

import sys

from xiqiao.config import BadSettings
from xiqiao.launch.collector import loading_program

with loading_program():
    from xiqiao.app import create_app

try:
    app = create_app()
except BadSettings as error:
    sys.exit(str(error))
