"""Measures the models on rows that have chosen nothing, and says what they have lost."""
