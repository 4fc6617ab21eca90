"""Commands that work on an existing instance. The application carries them, so Flask offers them too."""
