package org.actornas.benchmarks.workers;

import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Engine;

/** The searches in which {@link IdleProcess} measures how long workers wait. */
public enum IdleLoad {
  /**
   * Shared training by engines that sleep instead of computing, so that one process can run many
   * workers.
   */
  SLEEPING("shared training, asleep for about a second a task") {
    @Override
    ProductSettings settings(int workers) {
      return onlyTraining(ProductSettings.preset("demo"), workers * TASKS_PER_WORKER)
          .with("model.hidden-size", 16)
          .with("search.minibatches-per-lease", 1);
    }
  },
  /**
   * Shared training by sleeping engines, at the model size of the {@code paper} preset. Each push
   * is about 500 MB, or half of that in a round.
   */
  SLEEPING_LARGE("H = 1000, asleep for about a second a task") {
    @Override
    ProductSettings settings(int workers) {
      return onlyTraining(ProductSettings.large(), workers * TASKS_PER_WORKER * 20);
    }
  },
  /**
   * Real shared training with the sizes of the preset {@code paper}. Each worker runs three tasks.
   */
  LARGE("H = 1000, shared training") {
    @Override
    ProductSettings settings(int workers) {
      return onlyTraining(ProductSettings.large(), workers * 30)
          .with("search.minibatches-per-lease", 10)
          .with("tensorflow.intra-op-threads", 1);
    }
  },

  ALTERNATING("demo of 4 epochs, alternating") {
    @Override
    ProductSettings settings(int workers) {
      return demo(this);
    }
  },
  OVERLAPPED("demo of 4 epochs, overlapped") {
    @Override
    ProductSettings settings(int workers) {
      return demo(this).with("policy.max-lag", OVERLAPPED_LAG);
    }
  },
  /**
   * An overlapped search whose leases take seconds. It trains the model of the preset {@code
   * ptb-small} on the demo corpus.
   */
  SECONDS("200 units, leases of seconds, overlapped") {
    @Override
    ProductSettings settings(int workers) {
      return ProductSettings.preset("ptb-small")
          .with("corpus.path", "glosses")
          .with("corpus.vocabulary.max-size", 2_000)
          .with("search.epochs", 2)
          .with("evaluation.batch-size", 64)
          .with("search.shared-minibatches", 80)
          .with("search.minibatches-per-lease", 4)
          .with("search.controller-steps", 40)
          .with("search.final-samples", 2)
          .with("tensorflow.intra-op-threads", 1)
          .with("search.schedule", "overlapped")
          .with("policy.max-lag", OVERLAPPED_LAG);
    }
  };

  private static final int TASKS_PER_WORKER = 20;

  /**
   * The value of {@code policy.max-lag} in overlapped searches. Controller steps accumulate while
   * the workers train. In the demo search with two workers, slightly fewer steps than this
   * accumulate during one lease.
   */
  private static final int OVERLAPPED_LAG = 20;

  private final String label;

  IdleLoad(String label) {
    this.label = label;
  }

  String label() {
    return label;
  }

  SearchConfig config(int workers) {
    return settings(workers).onCluster();
  }

  abstract ProductSettings settings(int workers);

  private static ProductSettings onlyTraining(ProductSettings settings, int minibatches) {
    return settings
        .with("run.strategy", "random")
        .with("search.epochs", 1)
        .with("search.shared-minibatches", minibatches)
        .with("search.controller-steps", 1)
        .with("search.final-samples", 1);
  }

  private static ProductSettings demo(IdleLoad load) {
    return ProductSettings.preset("demo")
        .with("search.epochs", 4)
        .with("search.final-samples", 10)
        .with("search.schedule", load.name().toLowerCase(Locale.ROOT));
  }

  /**
   * Opens a worker's engine.
   *
   * @param progress a counter that the engine increments
   * @param calls the queue that collects the start and end times of the measured tasks
   */
  Engine engine(SearchParts parts, AtomicLong progress, Queue<IdleShare.Busy> calls) {
    return this == SLEEPING || this == SLEEPING_LARGE
        // time only training tasks, because a sleeping engine evaluates instantly
        ? new TimedEngine(new SleepingEngine(progress), calls::add, call -> {})
        : new TimedEngine(
            parts.engine(Device.CPU, progress),
            calls::add,
            this == LARGE ? call -> {} : calls::add);
  }
}
