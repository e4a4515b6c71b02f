"""Chooses the architectures, and lets the workers try and train them."""
