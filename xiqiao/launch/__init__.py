"""The start of the program: it prepares the instance, then runs server and worker."""
