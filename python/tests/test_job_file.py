"""Tests the file in which a job travels to a cluster."""

from __future__ import annotations

import io
import pickle
import tempfile
import tracemalloc
import unittest

import torch
from actornas._function.pickling import ClusterPickler


class JobFileTest(unittest.TestCase):
    def test_slices_share_one_storage_and_keep_their_values(self) -> None:
        x = torch.randn(1000, 100)
        tensors = [x[64:], x[:64], x.T[::2], torch.nn.Parameter(x), x[0, 0]]
        file = io.BytesIO()
        ClusterPickler(file).dump(tensors)

        loaded = pickle.loads(file.getvalue())

        self.assertLess(file.tell(), 1.01 * x.nbytes)
        for given, found in zip(tensors, loaded):
            self.assertTrue(torch.equal(given, found))
            self.assertEqual((type(given), given.requires_grad), (type(found), found.requires_grad))

    def test_each_type_and_layout_arrives(self) -> None:
        x = torch.randn(300, 300)
        for given in (
            x.bfloat16(),
            x > 0,
            x.long(),
            torch.complex(x, x).conj(),
            x.to_sparse(),
            x[:0],
            x.clone().requires_grad_(),
        ):
            file = io.BytesIO()
            ClusterPickler(file).dump(given)
            torch.testing.assert_close(pickle.loads(file.getvalue()), given, rtol=0, atol=0)

    def test_writing_makes_no_copy_and_reading_makes_one(self) -> None:
        tensors = [torch.ones(1 << 20) for _ in range(8)]
        size = sum(one.nbytes for one in tensors)
        with tempfile.TemporaryFile() as file:
            tracemalloc.start()
            self.addCleanup(tracemalloc.stop)
            ClusterPickler(file).dump(tensors)
            writing = tracemalloc.get_traced_memory()[1]
            file.seek(0)
            loaded = pickle.load(file)
            reading = tracemalloc.get_traced_memory()[1]

        self.assertEqual(sum(one.sum() for one in loaded), 8 << 20)
        self.assertLess(writing, size / 20)
        self.assertLess(reading, 1.05 * size)
