package org.actornas.benchmarks.tuning;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;

/** One search of a {@link TuningTask}, by us or by Optuna. */
interface Tuner {

  int TRIALS = 100;

  /** Returns the values of the next trial. Trials are numbered from 0. */
  Map<String, Object> ask() throws IOException;

  /** Ends a trial. A cost of NaN is a failure. */
  void tell(int trial, double[] costs) throws IOException;

  /** Reports a loss before the last epoch, and returns whether this has ended the trial. */
  boolean stops(int trial, int epoch, double loss) throws IOException;

  /** Simulates workers whose trials take 0.5 to 1.5 units. Returns the costs as they arrive. */
  default List<double[]> run(TuningTask task, int workers, int seed) throws IOException {
    record Running(double end, int trial, Map<String, Object> values) {}
    Random durations = new Random(seed);
    PriorityQueue<Running> running = new PriorityQueue<>(Comparator.comparingDouble(Running::end));
    List<double[]> results = new ArrayList<>();
    double now = 0;
    for (int asked = 0; results.size() < TRIALS; ) {
      while (running.size() < workers && asked < TRIALS) {
        running.add(new Running(now + 0.5 + durations.nextDouble(), asked++, ask()));
      }
      Running done = running.remove();
      now = done.end;
      double[] costs = task.function().apply(done.values);
      tell(done.trial, costs);
      results.add(costs);
    }
    return results;
  }
}
