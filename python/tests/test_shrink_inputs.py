"""Shrinks models that read packed sequences, bags of words, masks and noise."""

import json
import random
import warnings
from pathlib import Path
from typing import Any

import actornas
import numpy
import test_shrink_modules
import torch
from actornas._job.calls import Call
from actornas._shrink.deliver import export
from actornas._shrink.distil.distillation import Teacher
from search_case import SearchCase
from shrink_case import Custom, X, custom, prepare, shrink, write
from torch import nn
from torch.nn.utils import prune
from torch.nn.utils.rnn import pack_padded_sequence, pad_packed_sequence
from torch.utils.data import DataLoader

WORDS = torch.randint(20, (33, 9)), torch.randint(1, 8, (33,))


def energy(model: Any, batch: Any) -> Any:
    return model(batch).square().mean()


def packed(values: Any, lengths: Any) -> Any:
    return pack_padded_sequence(values, lengths, batch_first=True, enforce_sorted=False)


def tagger() -> Any:
    def forward(batch: Any, words: Any, lstm: Any, gru: Any, last: Any) -> Any:
        ids, lengths = batch
        sequence, state = gru(lstm(packed(words(ids), lengths.cpu()))[0])
        rows, _ = pad_packed_sequence(sequence, batch_first=True)
        ends = rows.gather(1, (lengths - 1).view(-1, 1, 1).expand(-1, 1, rows.size(2)))
        pooled = state[-1] + rows.max(1).values + rows[torch.arange(ids.size(0)), lengths - 1]
        return last(rows * ends * pooled[:, None] / rows.size(1))

    layers = nn.Embedding(20, 12), nn.LSTM(12, 16, 2, bidirectional=True), nn.GRU(32, 24), nn.Linear(24, 3)
    return Custom(forward, *layers), energy, WORDS


def bags() -> Any:
    def forward(batch: Any, summed: Any, largest: Any, last: Any) -> Any:
        ids, lengths = batch
        flat = ids.flatten()
        return last(torch.cat([summed(flat, lengths.cumsum(0) - lengths, flat / 9), largest(ids)], 1))

    layers = nn.EmbeddingBag(20, 16, mode="sum", sparse=True), nn.EmbeddingBag(20, 16, mode="max", padding_idx=0)
    return Custom(forward, *layers, nn.Linear(32, 3)), energy, WORDS


class LayersTest(test_shrink_modules.ModuleCase):
    def test_packed_layers_lose_units_and_their_file_reads_any_lengths(self) -> None:
        small = self.smaller(tagger)
        prepared, path = self.prepared, self.folder + "/model.pt2"
        program = prepared.space.elastic.program
        export.save(write(self.prepared, prepared.space.uniform(0.4), self.folder), program, prepared.example, path)
        graph = export.load(path, program.output_form, {}, "cpu")

        self.assertLess(small.layers[1].hidden_size, 16)
        self.assertLess(small.layers[2].hidden_size, 24)
        self.assertNotIn("ops.actornas", graph.code)
        for lengths in [1], [3, 12, 5], [14, 14]:
            batch = torch.randint(20, (len(lengths), 14)), torch.tensor(lengths)
            torch.testing.assert_close(graph(batch), small(batch))

        teacher = Teacher(program, prepared.goal, "cpu")
        for rows in slice(0, 8), slice(0, 2):
            batch = WORDS[0][rows], torch.arange(1, 9)[rows]
            torch.testing.assert_close(teacher.leaves(Call((batch,), {}), None), [self.prepared.original.module(batch)])

    def test_packing_that_cannot_be_traced_gets_a_remedy(self) -> None:
        for forward, loss in (
            (lambda batch, gru: gru(packed(batch[0], batch[1].tolist()))[1], energy),
            (lambda rows, gru: gru(rows)[1], lambda model, batch: energy(model, packed(*batch))),
        ):
            with self.assertRaisesRegex(actornas.ConfigurationError, "With packed sequences, pass"):
                prepare(Custom(forward, nn.GRU(4, 8)), loss, (torch.randn(33, 9, 4), WORDS[1]))

    def test_bags_lose_channels_and_train(self) -> None:
        small = self.smaller(bags, 0.5)

        self.assertEqual([(one.embedding_dim, one.sparse) for one in small.layers[:2]], [(8, True), (8, False)])
        self.assertGreater(self.prepared.designs.rate(self.prepared.space, 0.5).value, 0)

    def test_a_masked_layer_under_group_norm_states_its_channels(self) -> None:
        def build() -> Any:
            first = prune.l1_unstructured(nn.Linear(8, 32), "weight", 0.3)
            return nn.Sequential(first, nn.GroupNorm(4, 32), nn.Linear(32, 3)), energy, X[:32]

        small = self.smaller(build, 0.5)
        layers = json.loads(Path(self.folder, "layers.json").read_text())

        self.assertEqual((small[0].out_features, layers["channels"], layers["layers"]["0"]), (16, {"0": 16}, [32, 16]))

    def test_a_layer_that_keeps_only_its_inputs_is_not_listed_as_whole(self) -> None:
        prepared = custom(lambda x, a, b: b(a(x.sort().values)), nn.Linear(8, 16), nn.Linear(16, 3))

        self.assertEqual(prepared.whole_layers(), {})
        self.assertEqual(prepared.whole(), "Because of sort, channels stay whole in a part of layers.0.")


def noise() -> float:
    return torch.rand(()).item() + numpy.random.rand() + random.random()


def with_noise(rows: list[Any]) -> Any:
    return torch.stack(rows) + noise()


class Doubling(nn.Linear):
    def forward(self, x: Any) -> Any:
        return super().forward(x) * (2 if self.training else 1)


class NoiseTest(SearchCase):
    def test_all_models_of_the_table_see_the_same_draws(self) -> None:
        models = shrink(
            nn.Sequential(nn.Linear(8, 16), nn.Linear(16, 8)),
            loss=lambda model, rows: energy(model, rows + torch.randn_like(rows)),
            evaluate=lambda _, rows: {"drawn": rows.mean() + noise()},
            train=X[:100],
            valid=DataLoader(X[100:200], 32, shuffle=True, collate_fn=with_noise),
            test=X[200:300],
            flops=0.5,
            minibatches=4,
            learning_rate=1e-3,
            seed=7,
        )

        for name in "drawn", "test_drawn":
            self.assertAlmostEqual(models[0].numbers[name], models.original[name], places=5)

    def test_noise_in_the_loss_keeps_training_mode_and_only_a_private_generator_is_warned_of(self) -> None:
        for draw, expected in (noise, "^$"), (random.Random(0).random, "^The same model .* of loss .*seeds.$"):
            with warnings.catch_warnings(record=True, action="always", category=UserWarning) as raised:
                prepared = prepare(Doubling(8, 3), lambda m, x, draw=draw: energy(m, x) + draw(), X[:32], mode="train")

            self.assertTrue(prepared.original.module.training)
            self.assertRegex("".join(str(one.message) for one in raised if one.category is UserWarning), expected)
