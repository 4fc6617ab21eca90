"""考评表: tables of indicators, from the office's file to a version that never changes."""
