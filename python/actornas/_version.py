"""The version, which is also that of nas."""

__version__ = "0.10.0"
