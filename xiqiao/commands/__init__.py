"""Commands that work on an existing instance. Both `xiqiao` and `flask --app wsgi` offer them."""
