"""Runs the command nas: writes its configuration, starts it here or on a cluster, and reads the results."""
