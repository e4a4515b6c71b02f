package org.actornas.search.warmstart;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.HistoryFile;
import org.actornas.runs.results.NamedChoices;
import org.actornas.runs.results.NamedResult;

/**
 * The results of an earlier search that fit a search space. A result fits if the program would get
 * the same names and values again. Their order does not matter.
 */
public final class EarlierResults {
  private final Path history;
  private final NamedChoices choices;
  private final Objectives objectives;
  private final Ranking ranking;

  /** How many results do not fit, by reason. */
  private final Map<String, Integer> misfits = new LinkedHashMap<>();

  private int results;
  private int used;
  private boolean hasUnnamed;

  private EarlierResults(Path history, SearchSpace space, Objectives objectives) {
    this.history = history;
    this.choices = new NamedChoices(space);
    this.objectives = objectives;
    this.ranking = new Ranking(objectives);
  }

  /**
   * Reads a history.
   *
   * @param earlier the search space of the history, for lines that have only indices
   * @param space the search space of the new search
   * @throws IOException if the file cannot be read, or has no result that fits
   */
  static EarlierResults read(
      Path history, SearchSpace earlier, SearchSpace space, Objectives objectives)
      throws IOException {
    EarlierResults all = new EarlierResults(history, space, objectives);
    HistoryFile.readNamed(history, earlier).forEach(all::add);
    if (all.results == 0) {
      throw new IOException("that search has no results");
    }
    if (!all.misfits.isEmpty() && all.ranking.best().isEmpty()) {
      throw new IOException(
          "that search had another search space or other objectives, and none of its successful results fits this one: "
              + all.commonestMisfit());
    }
    return all;
  }

  /** Whether two spaces have the same decisions in the same order, however a number is spelled. */
  public static boolean isSame(SearchSpace one, SearchSpace other) {
    if (one.size() != other.size()) {
      return false;
    }
    NamedChoices named = new NamedChoices(other);
    return IntStream.range(0, one.size())
        .allMatch(
            step ->
                one.name(step).equals(other.name(step))
                    && one.decisions()
                        .get(step)
                        .conditions()
                        .equals(other.decisions().get(step).conditions())
                    && one.choices(step) == other.choices(step)
                    && one.decisions().get(step).range().equals(other.decisions().get(step).range())
                    && (one.decisions().get(step).range().isPresent()
                        || IntStream.range(0, one.choices(step))
                            .allMatch(
                                i ->
                                    named.level(
                                            step,
                                            NamedResult.value(one.decisions().get(step).value(i)))
                                        == i)));
  }

  private void add(NamedResult result) {
    results++;
    hasUnnamed |= !result.isRecorded();
    try {
      Architecture architecture = choices.architecture(result.choices());
      Report report = result.report();
      Optional<String> lacking = lackingNumber(report);
      if (lacking.isPresent()) {
        misfits.merge("the results have no number " + lacking.get(), 1, Integer::sum);
        return;
      }
      // the earlier search may have had another main objective
      Report rewarded = report.hasFailed() ? report : objectives.rewarded(report);
      var _ = ranking.add(Trial.of(used++, architecture, rewarded));
    } catch (InvalidArchitectureException e) {
      misfits.merge(String.valueOf(e.getMessage()), 1, Integer::sum);
    }
  }

  /** A stopped trial needs only the main objective, and a failed one no number at all. */
  private Optional<String> lackingNumber(Report report) {
    return objectives.missingIn(report).stream()
        .filter(
            name ->
                report.isComplete()
                    || (report.isPartial() && name.equals(objectives.main().name())))
        .findFirst();
  }

  private String commonestMisfit() {
    return Collections.max(misfits.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  Path history() {
    return history;
  }

  /** The number of results in the history. */
  int results() {
    return results;
  }

  /** The number of results that fit. */
  int used() {
    return used;
  }

  /** The architectures that fit, each with the mean of its results, best first. */
  List<Ranking.Entry> bestFirst() {
    return ranking.all();
  }

  /**
   * Describes what the user may not expect.
   *
   * @param isSpaceKnown whether the earlier search space came from the run's config.conf
   */
  List<String> warnings(boolean isSpaceKnown) {
    List<String> warnings = new ArrayList<>();
    if (hasUnnamed && !isSpaceKnown) {
      warnings.add(
          "%s has no names of choices, and no config.conf of its run beside it. Its results are matched by position, which is right only if the search space is unchanged"
              .formatted(history));
    }
    if (!misfits.isEmpty()) {
      warnings.add(
          "only %d of %d results fit this search space. The most common reason: %s"
              .formatted(used, results, commonestMisfit()));
    }
    return warnings;
  }
}
