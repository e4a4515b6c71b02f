"""Builds an architecture as a module of the user's class."""
