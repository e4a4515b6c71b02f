"""What search_model() and shrink() share, from their arguments to the files and the table of their result."""
