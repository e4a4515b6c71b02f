"""Keeps the tokens that the languages of the data need."""
