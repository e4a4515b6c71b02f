"""The command of a cluster's worker."""

import sys

from .._job.worker import serve_file

serve_file(sys.argv[1], "search_model")
