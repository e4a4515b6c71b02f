"""Searches for a language model, and uses it."""
