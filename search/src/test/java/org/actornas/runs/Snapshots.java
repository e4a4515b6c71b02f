package org.actornas.runs;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.EpochsFile;
import org.actornas.search.config.ConfigSources;

/** Makes runs without files. */
public final class Snapshots {
  private static final CorpusFacts TEXT =
      new CorpusFacts("text", "hash", 9, 9, 9, 2000, 100.1, new UnknownWords(0.05, 0.06, 0.07));

  private Snapshots() {}

  /**
   * A run on a text of 2,000 words, whose frequencies alone reach a perplexity of 100.1.
   *
   * @param settings assignments such as {@code search.epochs=3}
   */
  public static RunSnapshot of(
      RunState state, int epochs, List<Trial> history, String... settings) {
    ConfigSources sources = new ConfigSources().assignment("run.recipe=fixed");
    sources.assignment("finals.budget=0");
    List.of(settings).forEach(sources::assignment);
    return of(
        state, epochs, history, assertDoesNotThrow(() -> sources.resolve().settings().plan()));
  }

  public static RunSnapshot of(RunState state, int epochs, List<Trial> history, Plan plan) {
    return RunSnapshot.of(
        state,
        plan,
        Optional.of(TEXT),
        Collections.nCopies(epochs, new EpochsFile.Epoch(1, Map.of(), 1)),
        history);
  }
}
