"""Runs the trials of a Python function, in the caller's process or in one process for each worker."""
