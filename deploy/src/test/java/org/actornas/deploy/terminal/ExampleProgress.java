package org.actornas.deploy.terminal;

import static java.lang.Double.NaN;

import java.time.Duration;
import java.util.Map;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.search.lifecycle.Progress;

/** Sample progress values for tests. */
final class ExampleProgress {
  /** Progress at the start of a search that has no memory buffer. No metric has a value yet. */
  static final Progress START =
      new Progress(
          new Standing(
              1,
              15,
              "shared",
              0,
              300,
              NaN,
              0,
              Objectives.PERPLEXITY,
              Report.NamedNumber.all(Map.of("buffer_size", 0))),
          Duration.ZERO,
          null,
          1,
          0,
          NaN);

  private ExampleProgress() {}

  /** Returns progress during a controller phase, when all metrics have values. */
  static Progress middle(int epoch) {

    return new Progress(
        new Standing(
            epoch,
            15,
            "controller",
            96,
            200,
            4,
            9999,
            Objectives.PERPLEXITY,
            Report.NamedNumber.all(
                Map.of(
                    "mean_perplexity",
                    61.32,
                    "best_perplexity",
                    48.2,
                    "mean_reward",
                    1.304,
                    "baseline",
                    1.281,
                    "mean_entropy",
                    28.4,
                    "reconstruction_loss",
                    1.234,
                    "policy_loss",
                    -0.25,
                    "buffer_size",
                    2000))),
        Duration.ofSeconds(80),
        Duration.ofSeconds(161),
        3,
        2,
        41_234);
  }
}
