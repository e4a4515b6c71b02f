"""Trains and evaluates a user's supernet for a worker. Only the torch_* modules need PyTorch for their import."""
