"""The failures of shrink() that have exit codes of their own in nas shrink."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .._client.launcher import ConfigurationError, SearchError

if TYPE_CHECKING:
    from .results import SmallerModels


class DataError(ConfigurationError):
    """A file of data cannot be read, or does not suit the model."""

    _exit_code = 4


class QualityError(SearchError):
    """A model of shrink() is ruined, or misses the quality that was asked for.

    Attributes:
        closest: what shrink() would have returned. It is missing if `save` has raised the error.
    """

    _exit_code = 13
    closest: SmallerModels
