"""Screenshots for the READMEs and the manuals."""
