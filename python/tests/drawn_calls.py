"""Draws calls of search_model() and shrink(), and compares their numbers with those of a plain loop."""

import random
import statistics
import warnings
from pathlib import Path

import actornas
import torch
from actornas.nn import LayerChoice
from search_case import SearchCase
from torch import nn
from torch.nn import functional as F
from torch.utils.data import DataLoader, TensorDataset

# The numbers of the search and of a loop differ by this share, because their sums have another order.
ROUNDING = 1e-4
ADVICE = "The result has the mean over batches"
ABOUT_QUALITY = "slower than the original|no better than chance|It overfits|share of only"


class Drifting(nn.Module):
    """Has state that no file keeps."""

    def __init__(self):
        super().__init__()
        self.shift = 0.0

    def forward(self, x):
        self.shift += 0.02 * self.training
        return x + self.shift


LAYERS = {
    "plain": lambda width: nn.ReLU(),
    "norm": lambda width: nn.Sequential(nn.BatchNorm1d(width), nn.ReLU()),
    "dropout": lambda width: nn.Sequential(nn.GELU(), nn.Dropout(0.2)),
    "statistics of a batch": lambda width: nn.BatchNorm1d(width, track_running_stats=False),
    "drifting": lambda width: Drifting(),
}
LOSSES = {
    "classes": lambda model, batch: F.cross_entropy(model(batch[0]).float(), batch[1]),
    "pairs": lambda model, batch: F.cross_entropy(
        (own := model(batch[0]).float()) @ batch[0][:, :3].float().T, torch.arange(len(own))
    ),
    "neighbours": lambda model, batch: F.mse_loss(
        model(batch[0]).float().diff(dim=0), batch[0][:, :3].float().diff(dim=0)
    ),
}
METRICS = {
    "accuracy": lambda model, batch: (model(batch[0]).argmax(1) == batch[1]).float().mean(),
    "hits": lambda model, batch: (batch[1] == 0)[model(batch[0])[:, 0].topk(3).indices].sum(),
    "rows": lambda model, batch: len(model(batch[0])),
}
FORMS = {
    "tensors": lambda x, y, size: (x, y),
    "dataset": lambda x, y, size: [*zip(x, y)],
    "loader": lambda x, y, size: DataLoader(TensorDataset(x, y), size + 3),
    "dropping loader": lambda x, y, size: DataLoader(TensorDataset(x, y), size - 1, drop_last=True),
    "groups": lambda x, y, size: DataLoader(
        TensorDataset(x, y), batch_sampler=[range(len(x))[at::5] for at in range(5)]
    ),
}
TYPES = torch.float32, torch.float32, torch.float64, torch.bfloat16, torch.float16


def looped(model, data, size, functions):
    loader = (
        data
        if isinstance(data, DataLoader)
        else DataLoader(TensorDataset(*data) if type(data) is tuple else data, size)
    )
    with torch.no_grad():
        return {
            name: sum(float(function(model, batch)) * len(batch[0]) for batch in loader)
            / sum(len(x) for x, _ in loader)
            for name, function in functions.items()
        }


class DrawnCalls(SearchCase):
    def assert_true_numbers(self, seed):
        draws = random.Random(seed)
        kind = ("function", "choices", "shrink")[seed % 3]
        layers = [name for name in LAYERS if kind != "shrink" or name in ("plain", "norm", "dropout")]
        layer, loss, metric, form, dtype = map(draws.choice, (layers, [*LOSSES], [*METRICS], [*FORMS], TYPES))
        size, is_sorted = draws.choice([16, 24, 50]), draws.random() < 0.5
        is_declared = draws.random() < 0.5
        is_undeclared_count = metric != "accuracy" and not is_declared
        with self.subTest(f"{seed} {kind} {layer} {loss} {metric} {form} {dtype} {size} {is_sorted}"):
            torch.manual_seed(seed)
            parts = {}
            for name, rows in {"train": 400, "valid": 139, "test": 111}.items():
                x = torch.randn(rows, 6)
                x = x[x[:, :3].argmax(1).argsort()] if is_sorted and name != "train" else x
                parts[name] = FORMS["tensors" if name == "train" else form](x.to(dtype), x[:, :3].argmax(1), size)

            def mlp(width):
                return nn.Sequential(nn.Linear(6, width), LAYERS[layer](width), nn.Linear(width, 3)).to(dtype)

            functions = {"loss": LOSSES[loss], metric: METRICS[metric]}

            def evaluate(model, batch):
                value = float(functions[metric](model, batch))
                return {metric: (statistics.fmean, [value] * len(batch[0])) if is_declared else value}

            usual = {"loss": functions["loss"], "evaluate": evaluate}
            usual |= parts | {"batch_size": size, "minibatches": 40, "learning_rate": 0.01, "quiet": True}

            def call():
                if kind == "shrink":
                    return actornas.shrink(mlp(32).eval(), flops=0.5, settings={"search.epochs": 1}, **usual)
                if kind == "choices":
                    return [actornas.search_model(LayerChoice([mlp(4), mlp(16)]), strategy="random", **usual)]
                return [actornas.search_model(lambda own: mlp(**own), space={"width": [4, 16]}, **usual)]

            earlier = set(Path().glob("runs/*"))
            may_depend_on_order = is_sorted and (loss != "classes" or layer == "statistics of a batch")
            with warnings.catch_warnings(record=True) as raised:
                warnings.simplefilter("always")
                warnings.filterwarnings("ignore", f".*({ABOUT_QUALITY})")
                try:
                    models = call()
                except actornas.QualityError as error:  # the numbers of a ruined model must be true too
                    models = error.closest
                except actornas.ConfigurationError as error:
                    reasons = ["valid is sorted by class"] if may_depend_on_order else []
                    reasons += ["register_buffer"] if layer == "drifting" else []
                    self.assertTrue(any(reason in str(error) for reason in reasons), error)
                    self.assertEqual(set(Path().glob("runs/*")), earlier, "the refusal precedes the search")
                    return
                loaded = [(one, one.load()) for one in [*models, *filter(None, [getattr(models[0], "baseline", None)])]]

            for (found, module), name in ((pair, name) for pair in loaded for name in ("valid", "test")):
                for key, value in looped(module, parts[name], size, functions).items():
                    reported = found.numbers[key if name == "valid" else f"test_{key}"]
                    self.assertAlmostEqual(reported, value, delta=ROUNDING * abs(value) + 1e-7, msg=f"{key} of {name}")
            self.assertNotEqual(layer, "drifting")
            said = [str(one.message) for one in raised if one.category is UserWarning]
            if dtype.itemsize > 2 or kind != "shrink":  # shrink searches with 32 bits, and says what 16 have changed
                self.assertEqual([text for text in said if not (is_undeclared_count and ADVICE in text)], [])
