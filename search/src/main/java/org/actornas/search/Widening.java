package org.actornas.search;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.runs.results.HistoryFile;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.search.recorder.RunStorage;
import org.actornas.search.recorder.SavedSearch;
import org.actornas.search.text.Printable;
import org.actornas.search.warmstart.EarlierResults;
import org.actornas.search.warmstart.Lessons;
import org.actornas.search.warmstart.WiderSpace;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.SearchStrategy;
import org.slf4j.LoggerFactory;

/**
 * Lets a resumed search continue in a wider search space.
 *
 * <p>Replacing config.conf is the one step that widens a run. The history stays as it is, because
 * its lines name their choices. A checkpoint has only levels, so the configuration that explains
 * them is copied first. Whenever a search opens such a checkpoint, it translates it in memory.
 */
public final class Widening {
  public static final String KEY = "nas.search-space.decisions";

  private Widening() {}

  /** Whether two configurations have other decisions. Cells have no written decisions. */
  public static boolean differs(SearchConfig before, SearchConfig now) {
    return now.text().isEmpty()
        && !(EarlierResults.isSame(before.space(), now.space())
            && Objects.equals(before.values().get(KEY), now.values().get(KEY)));
  }

  /**
   * Prepares a run for another config.conf. If the run cannot be resumed with it, no file changes.
   *
   * @throws SearchFailedException if the space is neither the same nor wider
   */
  public static void prepare(Path run, SearchConfig before, SearchParts now, FileChanges changes)
      throws SearchFailedException, IOException {
    if (!EarlierResults.isSame(before.space(), now.config().space())) {
      requireWider(run, before.space(), now.config());
    }
    String wanted = now.config().values().getOrDefault(KEY, "");
    Map<String, String> checkpoint = new HashMap<>();
    RunStorage.inspect(
        run,
        now.identity().changing(KEY),
        (settings, search) -> {
          SearchActors.Resources.requireEpochs(now, search);
          checkpoint.putAll(settings);
        });
    if (differs(before, now.config())) {
      String saved = checkpoint.getOrDefault(KEY, wanted);
      Path copy = copy(run, saved);
      if (!saved.equals(wanted) && Files.notExists(copy)) { // else an earlier resume made it
        changes.write(copy, Files.readAllBytes(RunFile.CONFIG.in(run)));
      }
      changes.delete(RunFile.FACTS.in(run)); // the final policy fits only the earlier space
    }
  }

  private static void requireWider(Path run, SearchSpace earlier, SearchConfig now)
      throws IOException, SearchFailedException {
    if (now.evaluation().kind().reads(ProblemKind.Keys.SHARED_WEIGHTS)) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          KEY
              + " has changed, but the shared weights fit only the earlier decisions. Keep them, or start a new search");
    }
    WiderSpace wider = new WiderSpace(earlier, now.space());
    List<Architecture> tried = tried(run, earlier);
    Optional<String> obstacle = wider.loss(tried);
    if (obstacle.isEmpty()
        && !readsAs(run, now.space(), tried.stream().map(wider::translate).toList())) {
      obstacle =
          Optional.of(
              "this history has no names of choices, so add choices only at the end of a list");
    }
    if (obstacle.isPresent()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "%s has changed, and the run cannot keep its results in the new search space: %s. A resumed search may only get more choices and wider ranges. For any other space, start a new search with --warm-start %s"
              .formatted(KEY, Printable.of(obstacle.get()), run));
    }
  }

  private static List<Architecture> tried(Path run, SearchSpace space) throws IOException {
    Path history = RunFile.HISTORY.in(run);
    return Files.isRegularFile(history)
        ? HistoryFile.read(history, space).lines().stream().map(Trial::architecture).toList()
        : List.of();
  }

  private static boolean readsAs(Path run, SearchSpace space, List<Architecture> expected)
      throws IOException {
    try {
      return tried(run, space).equals(expected);
    } catch (DamagedFileException e) {
      return false;
    }
  }

  /** The configuration of the checkpoints whose identity has these decisions. */
  private static Path copy(Path run, String decisions) {
    return RunFile.CHECKPOINTS
        .in(run)
        .resolve(
            "space-%s.conf"
                .formatted(UUID.nameUUIDFromBytes(decisions.getBytes(StandardCharsets.UTF_8))));
  }

  private static SearchConfig read(Path file) throws IOException {
    try {
      return new ConfigSources().run(file).resolve().settings();
    } catch (InvalidConfigException e) {
      throw new UnfitFilesException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Empty unless the run was widened after its last checkpoint.
   *
   * @param settings the settings in that checkpoint
   * @throws UnfitFilesException if the decisions have changed in any other way
   */
  static Optional<WiderSpace> sinceCheckpoint(
      Path run, SearchParts parts, Map<String, String> settings) throws IOException {
    Identity identity = parts.identity();
    String saved = settings.getOrDefault(KEY, "nothing");
    if (!saved.equals(identity.settings().get(KEY))
        && parts.runsTrials()
        && Files.exists(copy(run, saved))) {
      WiderSpace wider = new WiderSpace(read(copy(run, saved)).space(), parts.config().space());
      if (wider.loss(List.of()).isEmpty()) {
        return Optional.of(wider);
      }
    }
    identity.with(KEY, saved).requireSame(identity);
    return Optional.empty();
  }

  /** Returns a checkpoint in the wider space, with a new strategy that knows the history. */
  static SavedSearch translated(
      SavedSearch saved, WiderSpace wider, List<Trial> history, SearchParts parts) {
    List<Trial> learned =
        history.stream().filter(trial -> !saved.search().awaitsUpdate(trial.step())).toList();
    try (SearchStrategy strategy = parts.strategy(Optional.empty())) {
      Lessons.teach(strategy, parts.config(), parts.problem().objectives().rank(learned).all());
      LogEvent.SPACE_WIDENED.log(LoggerFactory.getLogger(Widening.class), history.size());
      return new SavedSearch(
          saved.search().translated(wider::translateOrReplace),
          new PolicySnapshot(saved.policy().version(), strategy.snapshot().variables()),
          new BufferSnapshot(
              saved.buffer().lastEpoch(),
              saved.buffer().entries().stream().map(wider::translateOrReplace).toList()),
          saved.weights(),
          saved.files());
    }
  }
}
