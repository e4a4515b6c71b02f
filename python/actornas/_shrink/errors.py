"""The failures of shrink() that have exit codes of their own in nas shrink."""

from __future__ import annotations

from typing import Any

from .._client.launcher import ConfigurationError, SearchError


class DataError(ConfigurationError):
    """A file of data cannot be read, or does not suit the model."""

    _exit_code = 4


class QualityError(SearchError):
    """A model of shrink() is ruined, or misses the quality that was asked for.

    Attributes:
        closest: the SmallerModels that shrink() would have returned. It is missing if `save` has raised the error.
    """

    _exit_code = 13
    closest: Any
