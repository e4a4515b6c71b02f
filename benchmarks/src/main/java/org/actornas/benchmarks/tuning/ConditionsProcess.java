package org.actornas.benchmarks.tuning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.actornas.benchmarks.harness.Result;
import org.actornas.controller.schedule.Confirmations;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.StrategyName;
import org.hipparchus.stat.StatUtils;

/**
 * Compares the default strategy with Optuna under failures, noise and early stopping, and in long
 * searches.
 */
public final class ConditionsProcess {
  private static final int SEEDS = 20;
  private static final int LONG_SEEDS = 10;

  /** Random search is cheap, so its mean can be exact. */
  private static final int RANDOM_SEEDS = 200;

  private static final int CONFIRMATIONS = 20;
  private static final String OURS = "predictor";
  private static final String RANDOM = "random";
  private static final String TPE = "multivariate TPE";
  private static final String CMA = "CMA-ES";

  private final Optuna optuna;
  private final List<Result> results = new ArrayList<>();

  @FunctionalInterface
  private interface Search {
    double[] with(String tuner, int seed) throws IOException;
  }

  private ConditionsProcess(Optuna optuna) {
    this.optuna = optuna;
  }

  /**
   * Measures each condition.
   *
   * @param curves the files of the {@linkplain CurveTable tables}. Names that agree up to the first
   *     hyphen are one family
   */
  public static List<Result> measure(List<Path> curves, Path directory) throws IOException {
    Map<String, List<CurveTable>> families = new TreeMap<>();
    for (Path file : curves) {
      families
          .computeIfAbsent(
              String.valueOf(file.getFileName()).split("-")[0], any -> new ArrayList<>())
          .add(new CurveTable(file));
    }
    try (Optuna optuna = new Optuna(directory)) {
      ConditionsProcess process = new ConditionsProcess(optuna);
      process.failures();
      process.longSearch("Ackley", TestFunctions::ackley);
      process.longSearch("a valley", TestFunctions::valley);
      process.noise("a bowl", seed -> TestFunctions.around(seed, 6, TestFunctions::bowl));
      for (Map.Entry<String, List<CurveTable>> family : families.entrySet()) {
        process.curves(family.getKey(), family.getValue());
      }
      return process.results;
    }
  }

  /** Measures on functions that had no part in the choice of the predictor's constants. */
  public static List<Result> measureHeldOut(Path directory) throws IOException {
    try (Optuna optuna = new Optuna(directory)) {
      ConditionsProcess process = new ConditionsProcess(optuna);
      process.heldOut("Levy", TestFunctions::levy);
      process.heldOut("Rosenbrock", TestFunctions::rosenbrock);
      process.heldOut("Rastrigin", TestFunctions::rastrigin);
      process.heldOut("Styblinski-Tang", TestFunctions::styblinskiTang);
      return process.results;
    }
  }

  private void heldOut(String name, ToDoubleFunction<double[]> shape) throws IOException {
    compare(
        "Regret in 6 dimensions: " + name,
        List.of("100 trials"),
        List.of(OURS, TPE, CMA),
        SEEDS,
        (tuner, seed) -> regrets(TestFunctions.around(seed, 6, shape), tuner, seed, Tuner.TRIALS));
    mishap(name + " if a fifth of the trials fail", shape, ConditionsProcess::fifthFails);
    longSearch(name, shape);
  }

  private static double fifthFails(double[] z, double luck) {
    return luck < 0.2 ? Double.NaN : 0;
  }

  private void failures() throws IOException {
    mishap(
        "a bowl if a fifth of the trials fail", TestFunctions::bowl, ConditionsProcess::fifthFails);
    mishap(
        "a bowl if a twentieth of the trials spike",
        TestFunctions::bowl,
        (z, luck) -> luck < 0.05 ? 1e6 : 0);
    mishap(
        "a bowl if a region beside the optimum fails",
        TestFunctions::bowl,
        (z, luck) -> z[0] > 0.05 ? Double.NaN : 0);
  }

  private void mishap(
      String name, ToDoubleFunction<double[]> shape, ToDoubleBiFunction<double[], Double> harm)
      throws IOException {
    compare(
        "Regret in " + name,
        List.of("100 trials"),
        List.of(OURS, TPE, TPE + " without failures", CMA),
        SEEDS,
        (tuner, seed) -> {
          SplittableRandom luck = new SplittableRandom(-seed);
          return regrets(
              TestFunctions.around(
                  seed, 6, z -> shape.applyAsDouble(z) + harm.applyAsDouble(z, luck.nextDouble())),
              tuner,
              seed,
              Tuner.TRIALS);
        });
  }

  private void longSearch(String name, ToDoubleFunction<double[]> shape) throws IOException {
    compare(
        "Regret in 10 dimensions: " + name,
        List.of("200 trials", "1,000 trials"),
        List.of(OURS, CMA),
        LONG_SEEDS,
        (tuner, seed) -> regrets(TestFunctions.around(seed, 10, shape), tuner, seed, 200, 1000));
  }

  private double[] regrets(TuningTask task, String name, int seed, int... budgets)
      throws IOException {
    Tuner tuner = open(task, name, seed);
    double[] costs = new double[budgets[budgets.length - 1]];
    for (int trial = 0; trial < costs.length; trial++) {
      costs[trial] = task.function().apply(tuner.ask())[0];
      tuner.tell(trial, new double[] {costs[trial]});
    }
    return IntStream.of(budgets).mapToDouble(trials -> StatUtils.min(costs, 0, trials)).toArray();
  }

  private void curves(String family, List<CurveTable> tables) throws IOException {
    compare(
        "Share of a table that is better, in %, with early stopping: " + family,
        List.of("500 epochs", "1,000 epochs"),
        List.of(OURS, RANDOM, TPE),
        SEEDS,
        (tuner, seed) -> {
          double[] mean = new double[2];
          for (int i = 0; i < tables.size(); i++) {
            double[] shares =
                tables
                    .get(i)
                    .shares(open(tables.get(i).task(), tuner, seed + 10_000 * i), 500, 1000);
            Arrays.setAll(mean, budget -> mean[budget] + shares[budget] / tables.size());
          }
          return mean;
        });
    if (tables.stream().allMatch(CurveTable::isGrid)) {
      noise(family, seed -> tables.get(seed % tables.size()).task());
    }
  }

  private void noise(String name, IntFunction<TuningTask> task) throws IOException {
    compare(
        "100 trials with a noise of 1, of which 20 are confirmations: " + name,
        List.of("regret", "reported too good by", "size of that error"),
        List.of(OURS, TPE),
        SEEDS,
        (tuner, seed) -> noisy(task.apply(seed), tuner, seed, CONFIRMATIONS));
    compare(
        "100 trials with a noise of 1: " + name,
        List.of("regret", "reported too good by", "size of that error"),
        List.of(OURS, TPE),
        SEEDS,
        (tuner, seed) -> noisy(task.apply(seed), tuner, seed, 0));
  }

  /** The number of a trial stands for its architecture. */
  private double[] noisy(TuningTask task, String name, int seed, int repeats) throws IOException {
    Tuner tuner = open(task, name, seed);
    SplittableRandom noise = new SplittableRandom(-seed);
    Confirmations confirmations = new Confirmations(repeats, Objectives.REWARD);
    List<Trial> history = new ArrayList<>();
    double[] truth = new double[Tuner.TRIALS - repeats];
    for (int step = 0; step < Tuner.TRIALS; step++) {
      double luck = noise.nextGaussian();
      if (step < truth.length) {
        truth[step] = task.function().apply(tuner.ask())[0];
        tuner.tell(step, new double[] {truth[step] - luck});
        history.add(
            Trial.of(step, Architecture.of(step), Report.of(luck - truth[step], List.of())));
      } else {
        Architecture again = confirmations.next(List.of()).orElseThrow();
        history.add(
            Trial.of(step, again, Report.of(luck - truth[again.decision(0)], List.of()))
                .asConfirmation());
      }
      confirmations.add(history.get(step));
    }
    Trial best = Objectives.REWARD.rank(history).best().orElseThrow().trial();
    double regret = truth[best.architecture().decision(0)];
    return new double[] {regret, regret + best.reward(), Math.abs(regret + best.reward())};
  }

  private Tuner open(TuningTask task, String name, int seed) throws IOException {
    return switch (name) {
      case OURS -> new OwnTuner(task, StrategyName.PREDICTOR, seed);
      case RANDOM -> new OwnTuner(task, StrategyName.RANDOM, seed);
      default -> optuna.study(task, name, seed);
    };
  }

  private void compare(
      String title, List<String> figures, List<String> tuners, int seeds, Search search)
      throws IOException {
    for (String tuner : tuners) {
      List<double[]> all = new ArrayList<>();
      for (int seed = 1; seed <= (tuner.equals(RANDOM) ? RANDOM_SEEDS : seeds); seed++) {
        all.add(search.with(tuner, seed));
      }
      Result row = Result.of(title, tuner);
      for (String figure : figures) {
        double[] values = all.stream().mapToDouble(one -> one[figures.indexOf(figure)]).toArray();
        row =
            row.with(figure, StatUtils.mean(values))
                .with(figure + ", standard error", OptunaProcess.error(values))
                .with(figure + ", median", StatUtils.percentile(values, 50));
      }
      results.add(row);
    }
  }
}
