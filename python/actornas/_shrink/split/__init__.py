"""Reads the rows, and holds some out."""
