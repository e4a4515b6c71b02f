"""Tests the number of threads that a call takes."""

import contextlib
import io
import os
import unittest
from unittest import mock

import torch
from actornas._job import threads


class FreeThreadsTest(unittest.TestCase):
    def taken(self, speeds, variable=""):
        """Returns the threads within a call on a machine with these speeds, and its lines."""
        self.addCleanup(torch.set_num_threads, torch.get_num_threads())
        torch.set_num_threads(8)
        with (
            mock.patch.object(threads, "_speed", lambda numbers, count: speeds[count]),
            mock.patch.dict(os.environ, OMP_NUM_THREADS=variable, MKL_NUM_THREADS=""),
            contextlib.redirect_stderr(io.StringIO()) as said,
            threads.free_threads(quiet=False) as is_busy,
        ):
            count = torch.get_num_threads()
        self.assertEqual(torch.get_num_threads(), 8)
        self.assertEqual(is_busy, count < 8)
        return count, said.getvalue().splitlines()

    def test_an_idle_machine_keeps_all_threads_even_if_half_are_as_fast(self):
        self.assertEqual(self.taken({8: 100, 4: 110}), (8, []))

    def test_a_busy_machine_gets_the_fastest_number(self):
        text = "The machine is busy, so this process computes and measures with 4 threads and not 8."

        self.assertEqual(self.taken({8: 1, 4: 100, 2: 60}), (4, [text]))
        self.assertEqual(self.taken({8: 1, 4: 2, 2: 4, 1: 100})[0], 1)

    def test_the_users_variable_stays(self):
        self.assertEqual(self.taken({8: 1, 4: 100}, "8"), (8, []))

    def test_a_trial_counts_its_operations_per_second(self):
        self.addCleanup(torch.set_num_threads, torch.get_num_threads())
        numbers = torch.zeros(4)

        speed = threads._speed(numbers, 1)

        self.assertTrue(0 < speed <= float(numbers[0]) / threads._TRIAL_SECONDS)
