"""What the calls that take a model have in common: their arguments, their search, and their table."""
