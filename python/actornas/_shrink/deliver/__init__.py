"""Writes the models, loads them as their user will, and measures them."""
