"""Gives a model the usual score of its task, on a file of labelled rows."""
