"""Makes a trained PyTorch model smaller. Only api and results can be imported without PyTorch."""
