"""Runs a user's search strategy. See docs/own-strategy.md."""
