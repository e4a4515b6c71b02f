package org.actornas.search;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.protocol.trial.Objectives;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.lifecycle.ProgressListener;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.RunningSearch;
import org.actornas.search.lifecycle.SearchRequest;
import org.actornas.search.local.LocalSearch;
import org.actornas.search.logging.LogOrigin;
import org.actornas.search.logging.RunLogging;
import org.actornas.search.problem.StartFolder;
import org.actornas.search.recorder.RunStorage;
import org.actornas.search.text.Style;
import org.awaitility.Awaitility;

/** Runs real searches on a corpus of a few words, without the command line. */
public final class SmallRuns {
  /** The number of architectures that a search samples at its end. */
  public static final int CANDIDATES = 6;

  /** The policy's hidden size. */
  public static final int HIDDEN = 8;

  private static final List<String> WORDS = List.of("a", "b", "c", "d", "e", "f");
  private static final List<String> SETTINGS =
      List.of(
          "run.recipe=fixed",
          "search-space.nodes=3",
          "corpus.vocabulary.max-size=0",
          "model.hidden-size=8",
          "model.batch-size=4",
          "model.bptt-steps=5",
          "search.epochs=2",
          "search.shared-minibatches=4",
          "search.minibatches-per-lease=2",
          "search.controller-steps=4",
          "search.final-samples=" + CANDIDATES,
          "policy.hidden-size=" + HIDDEN,
          "memory-buffer.samples-per-epoch=10",
          "memory-buffer.reconstruct-samples=5",
          "evaluation.batch-size=4",
          "evaluation.split-streams=4",
          "from-scratch.hidden-size=8",
          "from-scratch.batch-size=4",
          "from-scratch.bptt-steps=5",
          "from-scratch.epochs=2",
          "from-scratch.learning-rate.initial=1",
          "from-scratch.score-streams=2",
          "finals.budget=0",
          "study.retrained-cells=2",
          "study.permutations=9");

  private SmallRuns() {}

  /** Runs a search for cells in a folder, and returns the folder of the run. */
  public static Path run(Path folder, String strategy, String... assignments) throws IOException {
    ConfigSources sources =
        small(new ConfigSources(), folder, "run-" + strategy)
            .assignment("run.strategy=" + strategy);
    List.of(assignments).forEach(sources::assignment);
    return assertDoesNotThrow(() -> search(sources));
  }

  /** Keys that make a search small, as lines of HOCON inside {@code nas}. */
  public static List<String> settings() {
    return SETTINGS;
  }

  /**
   * Runs a search in which a program evaluates the architectures, and returns the folder of the
   * run. The reward is the number of layers. Without layers, the program fails.
   */
  public static Path runByProgram(Path folder) throws IOException {
    Path program =
        Files.writeString(
            folder.resolve("layers.sh"),
            """
            layers=$(sed 's/.*"layers" *: *\\([0-9]*\\).*/\\1/' architecture.json | head -n 1)
            test "$layers" -gt 0 && echo "{\\"reward\\": $layers, \\"cost\\": 0.5}"
            """);
    Path config =
        Files.writeString(
            folder.resolve("program.conf"),
            """
            nas {
              search-space.decisions = [
                { name = layers, choices = [0, 1, 2] }
                { name = activation, choices = [relu, tanh], when = { layers = [1, 2] } }
                { name = rate, choices = [0.1, 1] }
              ]
              run.strategy = enas-memory
              evaluation { kind = command, attempts = 1, command = [sh, "%s"] }
            }
            """
                .formatted(program));
    ConfigSources sources = small(new ConfigSources().file(config), folder, "run-program");
    return assertDoesNotThrow(() -> search(sources));
  }

  /** Copies the folder of a run. Returns the copy. */
  public static Path copy(Path run, Path copy) throws IOException {
    try (Stream<Path> files = Files.walk(run)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(run.relativize(file)));
      }
    }
    return copy;
  }

  /** Writes a corpus in which most words determine the next one. */
  public static Path corpus(Path folder) throws IOException {
    Path corpus = Files.createDirectories(folder.resolve("text"));
    for (String split : List.of("train", "valid", "test")) {
      StringBuilder text = new StringBuilder();
      for (int line = 0; line < 60; line++) {
        for (int word = 0; word < 7; word++) {
          text.append(WORDS.get((line * line + word) % WORDS.size())).append(' ');
        }
        text.append("<unk>\n");
      }
      Files.writeString(corpus.resolve(split + ".txt"), text);
    }
    return corpus;
  }

  private static ConfigSources small(ConfigSources sources, Path folder, String id)
      throws IOException {
    SETTINGS.forEach(sources::assignment);
    return sources
        .preset(ConfigSources.DEFAULT_PRESET)
        .option("the test", "corpus.path", corpus(folder).toString())
        .option("the test", "run.directory", folder.toString())
        .option("the test", "run.id", id);
  }

  /** Runs a search, and stops it once its finals have saved a model. */
  public static Path stoppedInFinals(Path folder) throws IOException {
    ConfigSources sources = small(new ConfigSources(), folder, "stopped");
    List.of(
            "finals.budget=1",
            "finals.candidates=1",
            "finals.minibatches=1000000",
            "finals.minibatches-per-lease=60",
            "from-scratch.epochs=100000")
        .forEach(sources::assignment);
    return assertDoesNotThrow(() -> search(resolved(sources), true));
  }

  private static Path search(ConfigSources sources) throws Exception {
    return search(resolved(sources));
  }

  private static ResolvedConfig resolved(ConfigSources sources) throws Exception {
    return StartFolder.record(sources).resolve().on(2);
  }

  /** Runs a search whose configuration is complete, and returns the folder of the run. */
  public static Path search(ResolvedConfig config) throws Exception {
    return search(config, false);
  }

  private static Path search(ResolvedConfig config, boolean stopsInFinals) throws Exception {
    SearchConfig settings = config.settings();
    RunDirectory run = RunDirectory.create(config, settings.run().strategy().label());
    LogOrigin origin = new LogOrigin("local", "local", run.id());
    try (RunLogging log =
        RunLogging.open(settings.log(), run.path(), origin, Style.PLAIN, Set.of(), line -> {})) {
      RunningSearch search =
          new LocalSearch()
              .start(
                  new SearchRequest(
                      run,
                      settings,
                      settings.problem().load(),
                      System.nanoTime(),
                      config.akka(),
                      new Unwatched(),
                      Optional.empty()));
      if (stopsInFinals) {
        try {
          Awaitility.await()
              .atMost(Duration.ofMinutes(2))
              .ignoreExceptions()
              .until(
                  () ->
                      RunStorage.finalStage(run.path())
                          .flatMap(
                              stage -> stage.leaders(Objectives.PERPLEXITY).stream().findFirst())
                          .filter(leader -> leader.done() > 200)
                          .isPresent());
        } finally {
          search.stop("the test");
        }
      }
      search.await();
    }
    return run.path();
  }

  private static final class Unwatched implements ProgressListener {
    @Override
    public void progress(Progress now) {}

    @Override
    public void epochFinished(Progress end) {}
  }
}
