"""The version, which is also that of nas."""

__version__ = "0.9.0"
