package org.actornas.search.migration.journal;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.RunFacts;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.weights.block.StalenessScaling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a checkpoint to a search that saved its state in a journal, so that it continues after its
 * last finished epoch. The checkpoint is built from the saved policy, weights and history.
 */
public final class JournalImport {
  private static final Logger LOG = LoggerFactory.getLogger(JournalImport.class);

  private JournalImport() {}

  /**
   * Imports the search in a folder. Does nothing if the search needs no import.
   *
   * @throws UnfitFilesException if the search cannot be continued. No file has changed then
   */
  public static void ifNeeded(SearchParts parts, Path run, Disk disk) throws IOException {
    JournalRun files = new JournalRun(run, disk);
    Optional<Supernet> supernet = parts.supernet(); // every search with a journal has one

    if (supernet.isEmpty() || !files.awaitsImport()) {
      return;
    }
    RunFile.requireOnlyFiles(run);
    SearchConfig config = parts.config();
    Optional<RunFacts> facts =
        RunFacts.exist(run) ? Optional.of(RunFacts.read(run)) : Optional.empty();
    Optional<String> corpus = facts.flatMap(RunFacts::corpus).map(CorpusFacts::hash);
    if (corpus.isPresent()) {
      new Identity(corpus.get(), parts.identity().settings()).requireSame(parts.identity());
    }
    try {
      PolicySnapshot policy = policy(parts, files.policy());
      FinishedEpochs finished =
          files.read(
              config.search(),
              config.space(),
              policy.version(),
              facts.filter(RunFacts::complete).isPresent());
      WeightsSnapshot weights =
          JournalWeights.read(
              files.weights(),
              supernet.get(),
              new StalenessScaling(config.weights().stalenessExponent()),
              finished.trainingTasks());
      files.save(parts.identity(), finished, policy, weights);
      LogEvent.SEARCH_IMPORTED.log(
          LOG, finished.epochs(), rebuilt(finished, corpus.isPresent()), files.originals());
    } catch (NoSuchFileException e) {
      throw new UnfitFilesException(e.getMessage() + " is missing", e);
    }
  }

  /** Checks that the strategy accepts the saved policy. Random search saved one, but needs none. */
  private static PolicySnapshot policy(SearchParts parts, PolicySnapshot saved)
      throws UnfitFilesException {
    if (!parts.config().run().strategy().hasPolicy()) {
      return new PolicySnapshot(saved.version(), Map.of());
    }
    try {
      parts.strategy(Optional.of(saved)).close();
      return saved;
    } catch (IllegalArgumentException e) {
      throw new UnfitFilesException("its policy does not fit the search: " + e.getMessage(), e);
    }
  }

  private static String rebuilt(FinishedEpochs finished, boolean knowsCorpus) {
    int cells = finished.buffer().entries().size();
    return (cells == 0 ? "" : "the memory buffer (%d cells of the history), ".formatted(cells))
        + (knowsCorpus ? "" : "the hash of the text (from corpus.path as it is now), ")
        + "the positions in the training text, and the totals of time and tokens (from 0)";
  }
}
