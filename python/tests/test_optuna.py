"""Searches that meet Optuna, SciPy, data frames, spreadsheets and notebooks."""

import time
import warnings
from pathlib import Path
from xml.etree import ElementTree

import actornas
import numpy
import optuna
import pandas
import scipy.stats
from actornas._client import configuration, earlier_results
from marks import slow
from optuna.distributions import (
    CategoricalDistribution,
    FloatDistribution,
    IntDistribution,
)
from search_case import SearchCase

optuna.logging.set_verbosity(optuna.logging.ERROR)
SPACE = {
    "x": FloatDistribution(0, 1),
    "units": IntDistribution(8, 64, step=8),
    "act": CategoricalDistribution(["<b>", None]),
}


def accuracy(choices):
    return 1 - (choices["x"] - 0.3) ** 2 + choices["units"] / 1e5


class OptunaTest(SearchCase):
    def test_a_study_goes_through_a_search_and_back(self):
        study = optuna.create_study(direction="maximize", sampler=optuna.samplers.RandomSampler(1))
        for _ in range(12):
            trial = study.ask(SPACE)
            study.tell(trial, accuracy(trial.params))
        study.tell(study.ask(SPACE | {"units": IntDistribution(100, 100)}), 0.5)
        study.tell(study.ask(SPACE), state=optuna.trial.TrialState.FAIL)
        trained = []

        def objective(choices):
            trained.append(choices)
            for step in 1, 2:
                actornas.report(accuracy=accuracy(choices) - 0.1 / step, step=step)
            actornas.report(accuracy=accuracy(choices), step=3)

        with warnings.catch_warnings(record=True) as raised:
            warnings.simplefilter("always")
            trials = actornas.search(
                objective, SPACE, objectives={"accuracy": "max"}, results=study, evaluations=6, quiet=True
            )
        back = trials.to_optuna()

        [warning] = [str(one.message) for one in raised if one.category is UserWarning]
        self.assertRegex(warning, r"2 of 14 .* units is outside the space: trial 12 \(100\).* Not complete: trial 13")
        self.assertEqual((len(trained), len(trials), len(back.trials)), (6, 18, 18))
        self.assertEqual([one.value for one in back.trials[:12]], [one.value for one in study.trials[:12]])
        self.assertEqual((back.direction.name, back.best_params), ("MAXIMIZE", trials.best.choices))
        self.assertEqual(back.trials[-1].distributions, SPACE)
        self.assertAlmostEqual(back.trials[-1].intermediate_values[1], accuracy(trained[-1]) - 0.1)
        self.assertGreater(optuna.importance.get_param_importances(back)["x"], 0.5)
        page = ElementTree.fromstring(trials._repr_html_())
        self.assertEqual(page.findtext("table/tbody/tr/td").split()[0], str(trials.best.trial))
        self.assertEqual(len(page.findall("svg/circle")), 18)

    def test_a_loss_keeps_its_sign_and_each_trial_its_state(self):
        def objective(choices):
            for step in range(1, 4):
                actornas.report(loss=1 / choices["x"] + 1 / step, step=step)
                time.sleep(0.5 if choices["x"] == 2 else 60)  # the worse one waits until it is stopped

        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            first = {"start-with": [{"x": 2}, {"x": 1}]}
            back = actornas.search(objective, {"x": range(3)}, early_stopping=1, settings=first, quiet=True).to_optuna()

        self.assertEqual([one.state.name for one in back.trials], ["COMPLETE", "PRUNED", "FAIL"])
        self.assertEqual((back.direction.name, back.trials[0].intermediate_values[2]), ("MINIMIZE", 1))

    def test_a_quiet_search_raises_each_warning_of_nas_once(self):
        seen = []

        def objective(choices):
            actornas.report(auc=0.5, step=6)
            seen.append(sum(one.category is UserWarning for one in raised))
            time.sleep(0.3)
            return choices["dropout"] * choices["n"]

        with warnings.catch_warnings(record=True) as raised:
            warnings.simplefilter("always")
            trials = actornas.search(
                objective, {"dropout": {"min": 0, "max": 1}, "n": [1, 2]}, early_stopping=1, quiet=True
            )

        texts = [str(one.message) for one in raised if one.category is UserWarning]
        self.assertEqual(len(texts), 2, texts)
        self.assertIn("'dropout' takes only the integers", texts[0])
        self.assertIn("so nothing is stopped", texts[1])
        self.assertEqual({one.filename for one in raised}, {__file__})
        self.assertEqual(seen[-1], 2, seen)
        self.assertRegex((trials.folder / "config.conf").read_text(), 'timeout-counts = "?silence')

    def test_a_wrong_name_costs_three_trials_and_the_same_run_takes_the_right_one(self):
        trained = []

        def search(**more):
            def objective(choices):
                trained.append(choices)
                return {"accuracy": choices["x"]}

            return actornas.search(objective, {"x": range(100)}, evaluations=5, name="run", quiet=True, **more)

        with self.assertRaisesRegex(actornas.SearchError, '"accuracy".* in objectives') as caught:
            search()
        self.assertRegex(str(caught.exception), r"search\(\.\.\., name='run'\)\.?$")
        self.assertEqual(len(trained), 3)
        trials = search(objectives={"accuracy": "max"}, settings={"evaluation.timeout": "2h"})

        self.assertEqual([row["state"] for row in trials], ["complete"] * 5)
        self.assertRegex((trials.folder / "config.conf").read_text(), 'timeout-counts = "?run')

    @slow
    def test_given_results_use_up_neither_patience_nor_target_and_do_not_vouch_for_the_function(self):
        rows = [{"x": x, "loss": 0.5} for x in range(12)]

        def search(objective, **budget):
            return actornas.search(objective, {"x": range(99)}, results=rows, quiet=True, **budget)

        self.assertEqual(len(search(lambda _: 1, patience=3)), 15)
        self.assertEqual(len(search(lambda _: 1, target=0.6)), 12)
        self.assertRaisesRegex(actornas.SearchError, "each of the first 10 ", search, lambda _: 1 / 0, evaluations=30)

    @slow
    def test_the_trials_of_a_step_with_many_digits_return_as_results(self):
        space = {"a": {"min": 0.0, "max": 1.0, "step": 1 / 11}}
        earlier = actornas.search(lambda choices: choices["a"], space, evaluations=6, quiet=True)
        rows = [*earlier, {"a": 1.0, "loss": 0}]

        with self.assertWarnsRegex(UserWarning, "a is outside the space"):
            trials = actornas.search(lambda _: 3, space, results=rows, evaluations=1, quiet=True)

        self.assertEqual([one["a"] for one in trials][:6], [one["a"] for one in earlier])

    def test_optunas_exception_stops_a_trial_and_a_distribution_has_a_condition(self):
        def objective(choices):
            if choices["kind"] == "invalid":
                raise optuna.TrialPruned
            actornas.report(loss=-1 if choices["kind"] == "poor" else choices["x"], step=1)
            if choices["kind"] == "poor":
                raise optuna.TrialPruned
            return {"size": 1}

        space = {"x": {"distribution": SPACE["x"], "when": {"kind": "good"}}, "kind": ["good", "poor", "invalid"]}
        first = {"start-with": [{"kind": "poor"}, {"kind": "invalid"}]}
        with warnings.catch_warnings(record=True) as raised:
            warnings.simplefilter("always")
            limits = {"size": {"max": 2}}
            trials = actornas.search(objective, space, evaluations=15, constraints=limits, settings=first, quiet=True)

        self.assertEqual([(row["state"], row["invalid"]) for row in trials[:2]], [("stopped", False), ("failed", True)])
        self.assertEqual([one.state.name for one in trials.to_optuna().trials[:2]], ["PRUNED"] * 2)
        self.assertEqual(trials.best.choices["kind"], "good")
        self.assertNotIn("Traceback", " ".join(str(one.message) for one in raised))


class TranslationTest(SearchCase):
    def test_the_distributions_of_scipy_become_decisions(self):
        stats = scipy.stats
        space = {"a": stats.loguniform(1e-5, 1), "b": stats.uniform(0.1, 0.2), "c": stats.randint(1, 5)}
        *ranges, other = configuration.decisions(space | {"d": stats.expon(scale=100)})

        self.assertEqual(
            configuration.as_json([list(one.values())[1:] for one in ranges]),
            "[[1e-05, 1.0, true], [0.1, 0.3, false], [1, 4]]",
        )
        self.assertAlmostEqual(other["choices"][100], stats.expon(scale=100).median(), delta=1)
        self.assertRaises(actornas.ConfigurationError, configuration.decisions, {"a": stats.loguniform})

    def entries(self, results, **keys):
        momentum = {"min": 0.0, "max": 1.0, "when": {"optimizer": "sgd"}}
        space = {"größe": [8, 16], "optimizer": ["sgd", "adam"], "momentum": momentum}
        return earlier_results.entries(results, {"search-space.decisions": configuration.decisions(space), **keys})

    def test_a_table_gives_the_same_results_however_it_was_saved(self):
        plain = "größe,optimizer,momentum,loss\n8,sgd,0.9,0.25\n16,adam,,1.5e-1\n8,sgd,0.9,0.75\n"
        german = (
            "Läufe mit größe, optimizer;;;\r\n\r\n"
            + plain.replace(",", ";").replace(".", ",").replace("\n", "\r\n")
            + ";;;\r\n"
        )
        expected = [
            {"größe": 8, "optimizer": "sgd", "momentum": 0.9, "nas": {"result": {"loss": 0.5}}},
            {"größe": 16, "optimizer": "adam", "nas": {"result": {"loss": 0.15}}},
        ]
        for text, encoding in (
            (plain, "utf-8"),
            (plain.replace(",", ", "), "utf-8-sig"),
            (plain.replace(",", "\t"), "utf-16"),
            (german, "utf-32"),
            ("sep=;\n" + german, "utf-8"),
        ):
            with self.subTest(encoding):
                Path("runs.csv").write_bytes(text.encode(encoding))
                self.assertEqual(self.entries("runs.csv"), expected)
        for encoding, advice in ("cp1252", "WINDOWS-1252"), ("utf-16-le", "UTF-16LE"):
            Path("runs.csv").write_bytes(german.encode(encoding))
            with self.assertRaisesRegex(actornas.ConfigurationError, rf"runs.csv, line \d, .* iconv -f {advice} "):
                self.entries("runs.csv")
        Path("runs.csv").write_text(plain, encoding="utf-8")
        frame = pandas.read_csv("runs.csv")
        self.assertEqual(self.entries(frame), expected)
        of_optuna = frame.add_prefix("params_").rename(columns={"params_loss": "value"})
        self.assertEqual(self.entries(of_optuna, objectives=[{"name": "loss", "goal": "min"}]), expected)
        self.assertRaisesRegex(actornas.ConfigurationError, "value needs a goal", self.entries, of_optuna)

    def test_a_named_constraint_of_optuna_5_excludes_its_trial(self):
        study = optuna.create_study()
        space = {"größe": CategoricalDistribution([8, 16]), "optimizer": CategoricalDistribution(["adam"])}
        for size, limits in (8, {"constraints:a": -1.0, "constraints:b": 0.5}), (16, {"constraints:a": -1.5}):
            params = {"größe": size, "optimizer": "adam"}
            study.add_trial(optuna.create_trial(params=params, distributions=space, value=0.25, system_attrs=limits))
        frame = study.trials_dataframe()
        frame.to_csv("plain.csv")
        frame.to_csv("german.csv", sep=";", decimal=",")
        short = frame.rename(columns=lambda name: name.replace("system_attrs_constraints:", "constraints_"))

        for results in study, frame, short, "plain.csv", "german.csv":
            with warnings.catch_warnings(record=True, action="always") as raised:
                entries = self.entries(results, objectives=[{"name": "loss", "goal": "min"}])
            self.assertEqual([one["größe"] for one in entries], [16])
            self.assertRegex(" ".join(str(one.message) for one in raised), "Infeasible.* this search has none")

    def test_lists_in_a_column_do_not_decide_the_decimal_sign(self):
        rows = ["größe,optimizer,hidden,loss", '8,adam,"64,32",1.234', '16,adam,"32,16",0.95']
        Path("runs.csv").write_text("\n".join(rows), encoding="utf-8")

        with warnings.catch_warnings(action="ignore"):
            self.assertEqual([one["nas"]["result"]["loss"] for one in self.entries("runs.csv")], [1.234, 0.95])

    def test_a_wrong_decision_is_named(self):
        for wrong in {"low": 1, "high": 9}, {"min": 9, "max": 1}, 8:
            with self.assertRaisesRegex(actornas.ConfigurationError, "'units'.* min and max"):
                actornas.search(min, {"units": wrong}, results=[{"units": 8, "loss": 1}], evaluations=1)

        with self.assertRaisesRegex(actornas.ConfigurationError, "lr takes only integers"):
            actornas.search(min, {"lr": {"min": 0, "max": 1}}, results=[{"lr": 0.1, "loss": 1}], evaluations=1)

    def test_the_objectives_of_a_study_are_not_swapped(self):
        study = optuna.create_study(directions=["minimize"] * 2)
        with warnings.catch_warnings(action="ignore"):
            study.set_metric_names(["latency", "error"])
        goals = configuration.goals({"loss": "min", "latency": "min"})

        with self.assertRaisesRegex(actornas.ConfigurationError, "'latency', 'error'.*'loss', 'latency'"):
            self.entries(study, objectives=goals)

    def test_rows_that_do_not_fit_are_named_by_their_lines(self):
        rows = [
            "größe,optimizer,momentum,loss",
            "8,adam,,1",
            "32,adam,,1",
            "8,sgd,,1",
            '16,adam,,"1,234"',
            "8,adam,,0,5",
        ]
        Path("runs.csv").write_text("\n".join(rows), encoding="utf-8")
        self.enterContext(warnings.catch_warnings(action="error"))

        with self.assertRaisesRegex(
            UserWarning, r"4 of 5 .*line 3 \('32'\).*momentum: line 4.*line 5 \('1,234'\).*line 6"
        ):
            self.entries("runs.csv")
        self.assertRaisesRegex(actornas.ConfigurationError, "No number for loss", self.entries, [{"accuracy": 1}])

    def test_a_decision_may_come_before_its_condition(self):
        space = {"momentum": {"min": 0.0, "max": 1.0, "when": {"optimizer": "sgd"}}, "optimizer": ["sgd", "adam"]}
        rows = [{"momentum": 0.5, "optimizer": "sgd", "loss": 1}]

        [entry] = earlier_results.entries(rows, {"search-space.decisions": configuration.decisions(space)})

        self.assertEqual(entry["momentum"], 0.5)

    def warnings_of(self, results, **keys):
        keys = {"search-space.decisions": configuration.decisions({"x": range(9)}), **keys}
        with warnings.catch_warnings(record=True) as raised:
            warnings.simplefilter("always")
            entries = earlier_results.entries(results, keys | {"objectives": configuration.goals({"loss": "min"})})
        return [one["x"] for one in entries], " ".join(str(one.message) for one in raised)

    def test_a_setting_that_the_space_lacks_is_named(self):
        study = optuna.create_study()
        study.optimize(lambda trial: trial.suggest_int("x", 0, 8) + trial.suggest_int("depth", 1, 1), 2)
        rows = [{"x": 1, "depth": 1, "remark": "", "loss": 1}, {"x": 2, "depth": 2, "remark": None, "loss": 2}]

        for results in study, study.trials_dataframe(), rows, rows[:1]:
            self.assertIn("results has ['depth'], which the space lacks", self.warnings_of(results)[1])
        self.assertEqual(self.warnings_of([{"x": x, "trial": x, "loss": x} for x in (1, 2)])[1], "")

    def test_a_value_of_an_inactive_decision_and_a_row_that_is_feasible_again_are_named(self):
        with warnings.catch_warnings(action="error"), self.assertRaisesRegex(UserWarning, r"values of \['momentum'\]"):
            self.entries([{"größe": 8, "optimizer": "adam", "momentum": 0.5, "loss": 1}])
        rows = [{"x": 1, "loss": 1, "param_count": 1, "feasible": False}]

        self.assertRegex(
            self.warnings_of(rows, constraints=[{"name": "param_count", "max": 3}])[1],
            "^results has rows that were not",
        )

    def test_a_trial_that_optuna_has_found_infeasible_cannot_be_the_best(self):
        study = optuna.create_study()
        for x in 1, 5:
            given = {"params": {"x": x}, "distributions": {"x": IntDistribution(0, 8)}, "user_attrs": {"size": x}}
            study.add_trial(
                optuna.trial.create_trial(value=-x, system_attrs={"constraints": (numpy.float64(x - 3),)}, **given)
            )
        frame = study.trials_dataframe()
        frame.to_csv("runs.csv")

        for results in study, frame, "runs.csv":
            kept, text = self.warnings_of(results)
            self.assertEqual(kept, [1])
            self.assertRegex(text, "Infeasible by Optuna's constraints.* this search has none")
        self.assertEqual(self.warnings_of(study, constraints=[{"name": "size", "max": 3}]), ([1, 5], ""))
