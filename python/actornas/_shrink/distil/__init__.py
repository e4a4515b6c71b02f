"""Trains a smaller model on the original, and measures its distance."""
