"""The process that nas starts for a strategy in a file or a module."""

import sys

from .server import serve

if __name__ == "__main__":
    sys.exit(serve())
