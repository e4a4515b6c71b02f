package org.actornas.benchmarks.harness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Times several tasks, running each one once per round. A temporary slowdown affects all tasks of a
 * round, so ratios within a round stay valid.
 *
 * @param seconds the time of each task in each round, indexed by task and then by round
 * @param othersCpuPercent the percentage of CPU capacity that other processes used in the meantime
 */
@SuppressWarnings("ArrayRecordComponent")
public record Rounds(double[][] seconds, double othersCpuPercent) {
  private static final double SAMPLE_SECONDS = 0.25;

  public interface Action {
    void run() throws Exception;
  }

  /**
   * A task to time.
   *
   * @param seconds a function that runs the task and returns the elapsed seconds
   */
  public record Timed(String name, Callable<Double> seconds) {

    /**
     * Warms up a short task. Each measurement then repeats the task for about a quarter of a second
     * and returns the mean time.
     */
    public static Timed warmed(String name, int warmUps, Action task) throws Exception {
      for (int i = 0; i < warmUps; i++) {
        task.run();
      }
      int repetitions = (int) Math.max(1, Math.ceil(SAMPLE_SECONDS / Rounds.seconds(task)));
      Action sample =
          () -> {
            for (int i = 0; i < repetitions; i++) {
              task.run();
            }
          };
      return new Timed(name, () -> Rounds.seconds(sample) / repetitions);
    }
  }

  public static double seconds(Action task) throws Exception {
    long begun = System.nanoTime();
    task.run();
    return (System.nanoTime() - begun) / 1e9;
  }

  public static Rounds time(int rounds, List<Timed> tasks) throws Exception {
    double[][] seconds = new double[tasks.size()][rounds];
    CpuUse before = CpuUse.now();
    for (int round = 0; round < rounds; round++) {
      for (int task = 0; task < seconds.length; task++) {
        seconds[task][round] = tasks.get(task).seconds().call();
      }
    }
    return new Rounds(seconds, 100 * CpuUse.now().othersSince(before));
  }

  /** Times each task against a reference task, which runs first in each round. */
  public static List<Result> compare(int rounds, Timed reference, Timed... tasks) throws Exception {
    List<Timed> all = new ArrayList<>(List.of(reference));
    all.addAll(Arrays.asList(tasks));
    Rounds measured = time(rounds, all);
    List<Result> results = new ArrayList<>();
    for (int task = 1; task < all.size(); task++) {
      results.add(
          Result.of("Comparisons", all.get(task).name() + ", compared with " + reference.name())
              .with("seconds", measured.seconds[task])
              .with("seconds of the reference", measured.seconds[0])
              .with("speed as a share of the reference's", measured.ratio(0, task))
              .with("CPU of others %", measured.othersCpuPercent));
    }
    return results;
  }

  /** Returns the task's rate in each round, in executions per second. */
  public double[] inverse(int task) {
    return Arrays.stream(seconds[task]).map(time -> 1 / time).toArray();
  }

  /** Returns the ratio of two tasks' times in each round. */
  public double[] ratio(int dividend, int divisor) {
    double[] ratio = new double[seconds[dividend].length];
    Arrays.setAll(ratio, round -> seconds[dividend][round] / seconds[divisor][round]);
    return ratio;
  }
}
