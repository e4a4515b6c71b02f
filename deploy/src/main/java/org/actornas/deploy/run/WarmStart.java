package org.actornas.deploy.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.policy.PolicySnapshot;
import org.actornas.controller.recorder.HistoryFile;
import org.actornas.controller.recorder.PolicyFile;
import org.actornas.controller.recorder.RunStorage;
import org.actornas.controller.search.EvaluatedArchitecture;
import org.actornas.controller.search.Phase;
import org.actornas.controller.strategy.Results;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.controller.strategy.StrategyName;
import org.actornas.deploy.config.ConfigSources;
import org.actornas.deploy.config.InvalidConfigException;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.run.SearchFailedException.Reason;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.SessionSettings;

/**
 * Initializes a new search from an earlier one. A strategy with a policy network inherits the
 * earlier search's policy weights and memory buffer, so both searches must use the same strategy.
 * Other strategies can learn from the results of any search that used the same evaluation program.
 */
public final class WarmStart {
  private WarmStart() {}

  /**
   * Checks that the new search can learn from the earlier one.
   *
   * @throws SearchFailedException if it can't; the message says why
   */
  public static void require(SearchConfig config) throws SearchFailedException {
    try {
      var unusedPolicy = policy(config);
      var unusedBuffer = buffer(config);
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "nas.run.warm-start = %s: %s".formatted(config.run().warmStart(), e.getMessage()),
          e);
    }
  }

  /** Returns the strategy's initial state; empty if no warm start is configured. */
  static Optional<PolicySnapshot> policy(SearchConfig config) throws IOException {
    Path earlier = config.run().warmStart();
    StrategyName strategy = config.run().strategy();
    if (earlier.toString().isEmpty()) {
      return Optional.empty();
    }
    if (strategy == StrategyName.RANDOM) {
      throw new IOException("the strategy random learns nothing");
    }
    boolean hasPopulation =
        !strategy.hasPolicy() && !strategy.learnsFromGradients() && strategy != StrategyName.JAVA;
    if (hasPopulation && !config.evaluation().isByProgram()) {
      throw new IOException(
          "the strategy %s needs a program that evaluates the architectures: rewards under the shared weights of two searches cannot be compared"
              .formatted(strategy.label()));
    }
    if (hasPopulation && Files.isRegularFile(earlier)) {
      return Optional.of(learned(earlier, config));
    }
    SearchConfig before = settings(earlier);
    if (!before.space().equals(config.space())) {
      throw new IOException("that search had another search space");
    }
    if (hasPopulation) {
      requireSameRewards(earlier, before, config);
      return Optional.of(learned(earlier.resolve("history.jsonl"), config));
    }
    require("nas.run.strategy", before.run().strategy().label(), strategy.label());
    if (strategy.hasPolicy()) {
      require("nas.policy.hidden-size", before.policy().hidden(), config.policy().hidden());
    }
    return Optional.of(policyOf(earlier));
  }

  private static void requireSameRewards(Path earlier, SearchConfig before, SearchConfig now)
      throws IOException {
    for (Map.Entry<String, String> setting : now.rewardSettings().entrySet()) {
      require(
          setting.getKey(), before.values().getOrDefault(setting.getKey(), ""), setting.getValue());
    }
    Optional<CorpusFacts> text = CorpusFacts.read(earlier);
    try {
      if (text.isPresent()
          && !text.get().hash().equals(ConfiguredCorpus.load(now.corpus()).hash())) {
        throw new IOException(
            "that search had another text than nas.corpus.path = " + now.corpus().path());
      }
    } catch (SearchFailedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns the initial contents of the memory buffer. */
  static BufferSnapshot buffer(SearchConfig config) throws IOException {
    Path earlier = config.run().warmStart();
    if (earlier.toString().isEmpty() || !config.run().strategy().usesMemory()) {
      return BufferSnapshot.EMPTY;
    }
    List<Architecture> entries;
    try {
      entries = RunStorage.buffer(earlier).entries();
    } catch (UnfitFilesException e) {
      return BufferSnapshot.EMPTY; // another version of this program wrote the checkpoint
    }
    int size = Math.min(entries.size(), config.search().memory().capacity());
    return new BufferSnapshot(
        0,
        entries.subList(
            0,
            size)); // the snapshot's epoch is 0, because the new search has not added any cells yet
  }

  private static PolicySnapshot policyOf(Path run) throws IOException {
    try {
      return new PolicyFile(run).read().restarted();
    } catch (NoSuchFileException e) {
      throw new IOException("expected a finished search", e);
    }
  }

  private static void require(String setting, Object before, Object now) throws IOException {
    if (!before.equals(now)) {
      throw new IOException("%s was %s in that search, but is %s".formatted(setting, before, now));
    }
  }

  /** Trains a new strategy on all rewards in a history file. */
  private static PolicySnapshot learned(Path history, SearchConfig config) throws IOException {
    List<EvaluatedArchitecture> results =
        HistoryFile.read(history, config.space()).lines().stream()
            .filter(line -> line.stage() == Phase.CONTROLLER)
            .toList();
    if (results.isEmpty()) {
      throw new IOException("that search has no results");
    }
    try (SearchStrategy strategy =
        SearchStrategy.open(
            config.run().strategy(),
            config.policy(),
            config.space(),
            new CounterRandom(config.run().seed()),
            SessionSettings.singleThreaded())) {
      var unused =
          strategy.learn(
              new Results(
                  results.stream().map(EvaluatedArchitecture::architecture).toList(),
                  results.stream().map(EvaluatedArchitecture::reward).toList(),
                  Collections.nCopies(results.size(), 0.0),
                  Optional.empty()),
              List.of());
      return strategy.snapshot().restarted();
    }
  }

  private static SearchConfig settings(Path run) throws IOException {
    try {
      return new ConfigSources().run(run.resolve(RunDirectory.CONFIG)).resolve().settings();
    } catch (InvalidConfigException e) {
      throw new IOException("expected the folder of a search: " + e.getMessage(), e);
    }
  }
}
