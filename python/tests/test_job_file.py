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
    def test_views_of_a_whole_tensor_share_its_storage(self) -> None:
        x = torch.randn(1000, 100)
        file = io.BytesIO()
        ClusterPickler(file).dump([x, x.T, torch.nn.Parameter(x)])

        whole, transposed, parameter = pickle.loads(file.getvalue())

        self.assertLess(file.tell(), 1.01 * x.nbytes)
        self.assertTrue(torch.equal(whole, x) and torch.equal(transposed, x.T) and torch.equal(parameter, x))
        self.assertIsInstance(parameter, torch.nn.Parameter)

    def test_a_slice_carries_no_other_element_of_its_tensor(self) -> None:
        slices = {
            "rows": lambda x: x[:500],
            "a few rows": lambda x: x[1:3],
            "columns": lambda x: x[:, :40],
            "one element": lambda x: x[2, 2],
            "windows": lambda x: x[:, 0].unfold(0, 500, 1),
            "expanded": lambda x: x[:3, :1].expand(3, 9999),
            "trained": lambda x: x[:500].requires_grad_(),
        }
        for name, part in slices.items():
            with self.subTest(name):
                secret = torch.full((1000, 100), 12345.678)
                kept = part(torch.arange(secret.numel()).view_as(secret).float()).detach().long().unique()
                secret.view(-1)[kept] = torch.randn(len(kept))
                given, file = part(secret), io.BytesIO()
                ClusterPickler(file).dump(given)

                found = pickle.loads(file.getvalue())

                self.assertNotIn(torch.tensor(12345.678).numpy().tobytes(), file.getvalue())
                self.assertLess(file.tell(), 1.01 * secret.nbytes)
                self.assertTrue(torch.equal(given, found))
                self.assertEqual(given.requires_grad, found.requires_grad)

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
