"""Learns byte pairs with Hugging Face's tokenizers, and encodes the text: subwords.py FILE SIZE.

Like actor-nas, it learns from an evenly spread sample of 4 MiB. It encodes on all cores.
"""

import importlib
import json
import sys
import time
from pathlib import Path

SAMPLE = 4 << 20
BATCH = 20_000


def main(file: Path, size: int) -> None:
    tokenizers = importlib.import_module("tokenizers")  # it has no types
    lines = file.read_text("utf-8").splitlines(keepends=True)
    tokenizer = tokenizers.ByteLevelBPETokenizer()
    began = time.perf_counter()
    sample = lines[:: file.stat().st_size // SAMPLE]
    tokenizer.train_from_iterator(sample, vocab_size=size, show_progress=False)
    learned = time.perf_counter()
    batches = (lines[start : start + BATCH] for start in range(0, len(lines), BATCH))
    tokens = sum(len(line) for batch in batches for line in tokenizer._tokenizer.encode_batch_fast(batch))
    encoding = time.perf_counter() - learned
    print(json.dumps({"learning": learned - began, "encoding": encoding, "tokens": tokens}))


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
