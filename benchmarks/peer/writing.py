"""Prints the seconds that the model.py of a folder needs to write a token, on one thread."""

import runpy
import sys
import time

import torch

TOKENS = 500

torch.set_num_threads(1)
module = runpy.run_path(sys.argv[1] + "/model.py")
model = module["load"]()
module["generate"](model, tokens=20)
began = time.perf_counter()
module["generate"](model, tokens=TOKENS)
print((time.perf_counter() - began) / TOKENS)
