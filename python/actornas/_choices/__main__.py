"""The command of a cluster's worker. Stored searches name this module."""

import sys

from .._job.worker import serve_file

serve_file(sys.argv[1], "search_model")
