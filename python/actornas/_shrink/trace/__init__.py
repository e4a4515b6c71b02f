"""Traces the model, and finds what can shrink and each fault of the call."""
