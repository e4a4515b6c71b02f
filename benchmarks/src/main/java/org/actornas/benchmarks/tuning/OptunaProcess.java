package org.actornas.benchmarks.tuning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.Result;
import org.actornas.runs.plan.StrategyName;
import org.hipparchus.stat.StatUtils;

/**
 * Compares the default strategy for programs with Optuna's samplers, on the same tasks and seeds.
 */
public final class OptunaProcess {

  private static final int SEEDS = 20;
  private static final List<String> OURS = List.of("predictor", "progressive", "random");
  private static final List<String> TPE = List.of("TPE", "multivariate TPE");

  private final Optuna optuna;

  private OptunaProcess(Optuna optuna) {
    this.optuna = optuna;
  }

  /**
   * Measures each tuner on each task.
   *
   * @param tables the files of the tables; without any, only functions and costs are measured
   */
  public static List<Result> measure(List<Path> tables, Path directory)
      throws IOException, InterruptedException {
    try (Optuna optuna = new Optuna(directory)) {
      List<Result> results = new OptunaProcess(optuna).quality(tables);
      results.addAll(TrialCost.measure(optuna));
      return results;
    }
  }

  private List<Result> quality(List<Path> files) throws IOException {
    List<TuningTask> tables = new ArrayList<>();
    List<TuningTask> withFlops = new ArrayList<>();
    for (Path file : files) {
      TuningTask.table(file, "").ifPresent(tables::add);
      TuningTask.table(file, "flops").ifPresent(withFlops::add);
    }
    List<Result> results = new ArrayList<>();
    for (String tuner : Stream.of(OURS, TPE, List.of("GP")).flatMap(List::stream).toList()) {
      results.addAll(shares(tables, tuner, 1));
      if (tuner.equals("predictor") || TPE.contains(tuner)) {
        results.addAll(shares(tables, tuner, 8));
      }
      results.add(regrets(tuner));
    }
    for (TuningTask task : withFlops) {
      for (String tuner :
          Stream.of(OURS, TPE, List.of("GP", "NSGA-II")).flatMap(List::stream).toList()) {
        double[] volumes =
            searches(task, tuner, 1).stream().mapToDouble(task::hypervolume).toArray();
        results.add(
            Result.of("Hypervolume of " + task.name() + " after 100 trials, in %", label(tuner))
                .with("mean", StatUtils.mean(volumes))
                .with("standard error", error(volumes)));
      }
    }
    return results;
  }

  private List<Result> shares(List<TuningTask> tables, String tuner, int workers)
      throws IOException {
    List<List<List<double[]>>> searches = new ArrayList<>();
    for (TuningTask table : tables) {
      searches.add(searches(table, tuner, workers));
    }
    List<Result> results = new ArrayList<>();
    for (int trials : workers == 1 ? List.of(25, 50, 100) : List.of(100)) {
      Result row =
          Result.of(
              "Mean share of a table that is better, in %%: %d trials, %d at once"
                  .formatted(trials, workers),
              label(tuner));
      double[] bySeed = new double[SEEDS];
      for (int i = 0; i < tables.size(); i++) {
        TuningTask table = tables.get(i);
        double[] shares =
            searches.get(i).stream()
                .mapToDouble(costs -> table.shortfall(costs.subList(0, trials)))
                .toArray();
        row = row.with(table.name(), StatUtils.mean(shares));
        Arrays.setAll(bySeed, seed -> bySeed[seed] + shares[seed] / tables.size());
      }
      results.add(row.with("all", StatUtils.mean(bySeed)).with("standard error", error(bySeed)));
    }
    return tables.isEmpty() ? List.of() : results;
  }

  private Result regrets(String tuner) throws IOException {
    Result row = Result.of("Regret after 100 trials", label(tuner));
    for (TuningTask task :
        List.of(TestFunctions.BRANIN, TestFunctions.HARTMANN, TestFunctions.MIXED)) {
      double[] regrets = searches(task, tuner, 1).stream().mapToDouble(task::shortfall).toArray();
      row = row.with(task.name(), regrets).with(task.name() + ", mean", StatUtils.mean(regrets));
    }
    return row;
  }

  private List<List<double[]>> searches(TuningTask task, String tuner, int workers)
      throws IOException {
    List<List<double[]>> searches = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      searches.add(
          OURS.contains(tuner)
              ? new OwnTuner(task, StrategyName.valueOf(tuner.toUpperCase(Locale.ROOT)), seed)
                  .run(task, workers, seed)
              : optuna.search(task, tuner, workers, seed));
    }
    return searches;
  }

  private String label(String tuner) {
    return OURS.contains(tuner) ? tuner : "Optuna %s, %s".formatted(optuna.version(), tuner);
  }

  static double error(double[] values) {
    return Math.sqrt(StatUtils.variance(values) / values.length);
  }
}
