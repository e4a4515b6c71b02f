package org.actornas.benchmarks.checkpoints;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.benchmarks.harness.Rounds.Timed;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.controller.policy.PolicySnapshot;
import org.actornas.controller.schedule.ScheduleLog;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.TakeSnapshot;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.search.SearchActors;
import org.actornas.search.problem.SearchParts;
import org.actornas.weights.WeightsStore;

/** Measures how long it takes to save a checkpoint after all weights have changed. */
public final class CheckpointProcess {
  private static final Outcome.Trained OUTCOME =
      new Outcome.Trained(1, 1, 0, new StreamCursor(0, 35, new float[0]));

  private final SearchParts parts;
  private final SearchActors.Resources resources;
  private final PolicySnapshot policy;
  private final ActorSystem<WeightsProtocol> store;
  private long pushes;

  private CheckpointProcess(SearchParts parts, Path run) throws IOException {
    this.parts = parts;
    this.resources = SearchActors.Resources.open(parts, run, "benchmark");
    try (SearchStrategy strategy = parts.strategy(Optional.empty())) {
      this.policy = strategy.snapshot();
    }
    this.store =
        ActorSystem.create(
            WeightsStore.create(resources.weights()), "store", ProductSettings.akka());
  }

  public static List<Result> measure(int rounds) throws Exception {
    List<Result> results = new ArrayList<>();
    for (ProductSettings size :
        List.of(
            ProductSettings.preset("demo").with("search.shared-minibatches", 300),
            ProductSettings.large())) {
      try (TemporaryFolder run = TemporaryFolder.create()) {
        SearchParts parts = ProductSettings.parts(size.resolve());
        results.addAll(new CheckpointProcess(parts, run.path()).saves(rounds, run.path()));
      }
    }
    return results;
  }

  private List<Result> saves(int rounds, Path run) throws Exception {
    int bytes = Math.toIntExact(parts.supernet().orElseThrow().bytes());
    String size = "%d MiB of weights".formatted(bytes >> 20);
    Path plain = run.resolve("plain");
    // fill the folder first, so that both sides delete old files in every round
    for (int i = 0; i < 2; i++) {
      var unused = dd(plain, bytes) + save();
    }
    return Rounds.compare(
        rounds,
        new Timed("dd with fsync", () -> dd(plain, bytes)),
        new Timed("checkpoint of " + size, this::save));
  }

  /** Times how long dd takes to replace a file. Saving a checkpoint also deletes an older one. */
  private static double dd(Path file, int bytes) throws Exception {
    Path next = file.resolveSibling("next");
    ProcessBuilder dd =
        new ProcessBuilder(
                "dd",
                "if=/dev/zero",
                "of=" + next,
                "bs=1M",
                "count=" + bytes,
                "iflag=count_bytes",
                "conv=fsync",
                "status=none")
            .inheritIO();
    return Rounds.seconds(
        () -> {
          if (dd.start().waitFor() != 0) {
            throw new IOException("dd could not write " + next);
          }
          Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
        });
  }

  /** Changes all weights and measures how long it takes to save a checkpoint. */
  private double save() throws Exception {
    pushAll();
    WeightsSnapshot weights = ask(store, TakeSnapshot::new);
    return Rounds.seconds(
        () ->
            resources
                .storage()
                .save(
                    parts.controllerSettings().newSchedule(ScheduleLog.NONE).snapshot(),
                    policy,
                    new BufferSnapshot(0, List.of()),
                    weights,
                    false));
  }

  private void pushAll() {
    Map<BlockName, Long> unknown =
        parts.supernet().orElseThrow().blocks().keySet().stream()
            .collect(Collectors.toMap(name -> name, name -> -1L));
    Pulled pulled = (Pulled) CheckpointProcess.<Answer>ask(store, to -> new Pull(1, unknown, to));
    List<BlockDelta> deltas =
        pulled.changed().stream()
            .map(block -> new BlockDelta(block.name(), block.version(), block.values()))
            .toList();
    WeightsProtocol.Source source = new WeightsProtocol.Source(++pushes, "worker", false);
    CheckpointProcess.<Answer>ask(store, to -> new Push(1, source, deltas, List.of(), OUTCOME, to));
  }

  private static <T> T ask(
      ActorSystem<WeightsProtocol> store, Function<ActorRef<T>, WeightsProtocol> request) {
    return AskPattern.ask(store, request, Duration.ofMinutes(1), store.scheduler())
        .toCompletableFuture()
        .join();
  }
}
