package org.actornas.api;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.TrialsCsv;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.Runs;

/**
 * The result of a search.
 *
 * @param folder the folder of the run, which {@code nas show}, {@code nas web} and {@code nas
 *     report} can read
 * @param isComplete false if the search was stopped. Start a new search in the same folder to
 *     resume
 * @param ranked the ten best architectures, the best first. Repeats count by their mean, and an
 *     architecture that was stopped early comes after all complete ones
 */
public record SearchResult(Path folder, boolean isComplete, List<Event.Evaluated> ranked) {
  public SearchResult {
    ranked = List.copyOf(ranked);
  }

  /**
   * The best architecture; empty if none has a reward. In a stopped search, it may miss the
   * constraints.
   */
  public Optional<Event.Evaluated> best() {
    return ranked.stream().findFirst();
  }

  /**
   * Reads the Pareto front from the folder: the architectures that meet the constraints and that no
   * other one dominates, in the order of the first objective. It is empty if none meets them.
   *
   * @throws SearchException if the folder cannot be read
   */
  public List<Event.Evaluated> front() {
    RunSnapshot run = read();
    SearchSpace space = run.problem().space();
    return run.ranking().front().stream()
        .map(one -> EventQueue.evaluated(space.choicesOf(one.architecture()), one.report()))
        .toList();
  }

  /**
   * Reads all trials from the folder, as {@code nas show --csv} prints them.
   *
   * @throws SearchException if the folder cannot be read
   */
  public String csv() {
    return TrialsCsv.of(read());
  }

  /**
   * Reads the reasons to doubt the result from the folder, as the summary lists them.
   *
   * @throws SearchException if the folder cannot be read
   */
  public List<String> doubts() {
    return RunDiagnostics.doubts(read());
  }

  private RunSnapshot read() {
    try {
      return Runs.at(folder).read();
    } catch (UnreadableRunException e) {
      throw new SearchException(e);
    }
  }
}
