"""Which parts of a model can shrink, and whether the smaller ones are right."""

import tempfile
import unittest

import actornas
import shrink_models
import torch
from actornas._job.calls import Call
from actornas._shrink.deliver import export
from actornas._shrink.distil.distance import floats_in
from actornas._shrink.distil.distillation import Teacher
from actornas._shrink.search.designs import require_reachable
from actornas._shrink.trace.elastic import Shape
from actornas._shrink.trace.network import Network
from shrink_case import Custom, custom, prepare, student
from shrink_models import classify
from torch import nn


class LibraryModelsTest(unittest.TestCase):
    def check(self, build, groups, blocks, least=0.25):
        model, loss, data = build()
        before = {name: tensor.clone() for name, tensor in model.state_dict().items()}
        prepared = prepare(model, loss, data, saves=False)
        space, call = prepared.space, prepared.timed
        elastic, program = space.elastic, space.elastic.program
        self.assertLessEqual(groups.items(), elastic.groups.items())
        self.assertEqual(elastic.blocks, blocks)
        self.assertNotIn("failed check", prepared.whole())
        self.assertTrue(model.training)
        torch.testing.assert_close(model.state_dict(), before, rtol=0, atol=0)

        shape = space.shape(space.uniform(0.3, blocks[:1]))
        small = Network(program).extract(elastic.variant(shape))
        expected = next(iter(floats_in(small(*call.args, **call.kwargs)).values()))
        with tempfile.TemporaryDirectory() as folder:
            export.save(small, program, call, folder + "/model.pt2")
            loaded = export.load(folder + "/model.pt2", program.output_form, program.attributes, "cpu").eval()
        share = actornas.flops(loaded, *call.args, **call.kwargs) / actornas.flops(
            prepared.original.module, *call.args, **call.kwargs
        )
        self.assertAlmostEqual(share, space.share(shape))
        self.assertTrue(least < share <= 0.3, share)
        self.assertEqual(sum(one.numel() for one in loaded.parameters()), elastic.cost("parameters", shape))
        for rows in 1, 5:
            fewer = call.each(lambda one, rows=rows: one[:rows])
            result = loaded(*fewer.args, **fewer.kwargs)
            torch.testing.assert_close(getattr(result, "logits", result), expected[:rows], rtol=1e-3, atol=1e-4)
        return prepared, loaded

    def test_resnet(self):
        self.check(
            shrink_models.resnet, {"conv1": 64, "layer2.0.conv1": 128, "layer2.0.conv2": 128}, ["layer1.0", "layer2.1"]
        )

    def test_mobilenet(self):
        self.check(
            shrink_models.mobilenet, {"features.3.block.0.0": 96, "features.3.block.2.fc1": 24}, ["features.3.block"]
        )

    def test_vit(self):
        layers = [f"encoder.layers.encoder_layer_{n}" for n in (0, 1)]
        groups = {"conv_proj": 32, layers[0] + ".self_attention": 2, layers[1] + ".mlp.0": 128}
        self.check(shrink_models.vit, groups, [*(f"{layer}.mlp" for layer in layers), *layers])

    def test_llama(self):
        groups = {"model.embed_tokens": 32, "model.layers.0.self_attn.q_proj": 2, "model.layers.1.mlp.gate_proj": 96}
        # Its width moves in steps of whole heads.
        _, loaded = self.check(shrink_models.llama, groups, ["model.layers.1"], least=0.2)
        longer = torch.ones(2, 15, dtype=torch.long)
        self.assertEqual(loaded(input_ids=longer, attention_mask=longer, labels=longer).logits.shape, (2, 15, 20))


class GroupsTest(unittest.TestCase):
    def test_concatenated_and_flattened_channels_that_never_matter_go_first(self):
        layers = nn.Conv2d(2, 8, 3), nn.Conv2d(2, 4, 3), nn.BatchNorm2d(12), nn.Linear(48, 3)
        with torch.no_grad():
            layers[3].weight.view(3, 12, 4)[:, [0, 2, 5, 8]] = 0
        prepared = custom(
            lambda x, a, b, norm, last: last(norm(torch.cat([a(x), b(x)], 1)).flatten(1)), *layers, shape=(2, 4, 4)
        )
        x = torch.randn(4, 2, 4, 4)

        small = student(prepared, Shape({"layers.0": 5, "layers.1": 3}))

        self.assertEqual(small.tensor("layers.3.weight").shape, (3, 32))
        torch.testing.assert_close(small(x), prepared.original.module(x))

    def test_a_strided_convolution_of_few_channels_trains_without_corrupting_memory(self):
        layers = nn.Conv2d(2, 4, 3, padding=1), nn.Conv2d(4, 12, 1, 2), nn.Linear(12, 3)
        prepared = custom(lambda x, a, b, last: last(b(a(x)).mean((2, 3))), *layers, shape=(2, 32, 32))

        self.assertGreater(prepared.designs.rate(prepared.space, 1.0).value, 0)

    def test_loaders_of_single_rows_give_a_model_for_any_batch(self):
        model = nn.Sequential(nn.Linear(8, 16), nn.BatchNorm1d(16), nn.Linear(16, 3))
        rows = torch.utils.data.TensorDataset(torch.randn(9, 8), torch.randint(3, (9,)))
        prepared = prepare(model, classify, torch.utils.data.DataLoader(rows))
        program = prepared.space.elastic.program

        self.assertGreater(prepared.designs.rate(prepared.space, 0.5).value, 0)
        with tempfile.TemporaryDirectory() as folder:
            export.save(Network(program).eval(), program, prepared.example, folder + "/model.pt2")
            loaded = export.load(folder + "/model.pt2", program.output_form, {}, "cpu")
        torch.testing.assert_close(loaded(rows.tensors[0]), prepared.original.module(rows.tensors[0]))

    def test_a_layer_that_is_a_further_output_is_listed(self):
        model = Custom(lambda x, a, b: (b(hidden := a(x)), hidden), nn.Linear(8, 16), nn.Linear(16, 3))
        prepared = prepare(model, lambda m, batch: m(batch)[0].sum(), torch.randn(16, 8))

        self.assertEqual(prepared.space.elastic.whole, {"a further output": ["layers.0", "layers.1"]})

    def test_the_halves_of_a_gate_are_one_group(self):
        def gated(x, first, last):
            value, gate = first(x).chunk(2, -1)
            return last(value * gate.sigmoid())

        self.assertEqual(custom(gated, nn.Linear(8, 32), nn.Linear(16, 3)).space.elastic.groups, {"layers.0": 16})

    def test_an_unknown_operation_keeps_its_channels_and_is_listed(self):
        prepared = custom(
            lambda x, a, b, c: c(b(a(x).sort().values).relu()), nn.Linear(8, 16), nn.Linear(16, 12), nn.Linear(12, 3)
        )

        self.assertEqual(prepared.space.elastic.groups, {"layers.1": 12})
        self.assertEqual(prepared.whole(), "Because of sort, channels stay whole in layers.0.")
        with self.assertRaisesRegex(actornas.ConfigurationError, r"0.1 cannot be met.* 0.413 of the flops.*sort"):
            require_reachable(prepared, 0.1)

    def test_a_model_that_cannot_be_traced_gets_the_reason(self):
        for reason, forward in {
            "value of a tensor .*test_shrink_graph.py": lambda x, layer: layer(x) if x.sum() > 0 else -layer(x),
            "does not reproduce": lambda x, layer: layer(x) + torch.rand(3),
            "batch of another size": lambda x, layer: layer(x).view(len(x), 3),
            "differs .* not from len": lambda x, layer: layer(x) / len(x),
        }.items():
            with self.subTest(reason), self.assertRaisesRegex(actornas.ConfigurationError, reason):
                custom(forward, nn.Linear(8, 3))

    def test_mistakes_of_the_loss_are_explained(self):
        model, data = nn.Sequential(nn.Linear(8, 8), nn.Linear(8, 3)), (torch.randn(16, 8), torch.randint(3, (16,)))
        for reason, loss in {
            "does not call model": lambda model, batch: model[0](batch[0]).sum(),
            "without .item": lambda model, batch: classify(model, batch).item(),
            "none of its layers": lambda model, batch: classify(model, batch) + model[0](batch[0]).sum(),
        }.items():
            with self.subTest(reason), self.assertRaisesRegex(actornas.ConfigurationError, reason):
                prepare(model, loss, data)

    def test_the_teacher_remembers_rows_only_if_they_are_independent(self):
        x = torch.randn(8, 8)
        for forward in (
            lambda x, layer: layer(x),
            lambda x, layer: layer(x).cumsum(0),
            lambda x, layer: layer(x) - layer(x).mean(0),
        ):
            prepared = custom(forward, nn.Linear(8, 3))
            teacher = Teacher(prepared.space.elastic.program, prepared.goal, "cpu")
            for rows in x, x[4:].flip(0):
                torch.testing.assert_close(teacher.leaves(Call((rows,), {}), None), [prepared.original.module(rows)])
