package org.actornas.search.config;

import com.typesafe.config.Config;
import java.util.List;

/** The most architectures that a new search may sample at once. All of them must fit in memory. */
final class SampleLimits {
  private record Limit(String key, int most) {}

  private static final List<Limit> ALL =
      List.of(
          new Limit("nas.search.final-samples", 100_000),
          new Limit("nas.search.shared-minibatches", 1_000_000),
          new Limit("nas.memory-buffer.samples-per-epoch", 1_000_000),
          new Limit("nas.memory-buffer.replacements-per-epoch", 1_000_000),
          new Limit("nas.memory-buffer.reconstruct-samples", 10_000));

  private SampleLimits() {}

  /** Returns a problem for each key of a valid configuration that is above its limit. */
  static List<ConfigProblem> exceededBy(Config config) {
    return ALL.stream()
        .filter(limit -> config.getInt(limit.key()) > limit.most())
        .map(
            limit ->
                new ConfigProblem(
                    limit.key(),
                    config.getString(limit.key()),
                    ConfigProblem.place(config.getValue(limit.key()).origin()),
                    "expected at most %d, because that many architectures are in memory at once"
                        .formatted(limit.most())))
        .toList();
  }
}
