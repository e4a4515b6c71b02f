"""What a program that nas has started uses: its trial, its channel to the worker, and its seeds."""
