"""Calibrates, and fits the weights of any architecture by least squares."""
