package org.actornas.search;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.controller.recorder.HistoryFile;
import org.actornas.controller.recorder.NamedResult;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/**
 * The results of an earlier search that fit a search space. A result fits if the program would get
 * the same names and values again. Their order does not matter.
 */
final class EarlierResults {
  /** Lets {@code 1} equal {@code 1.0}, and {@code 0.001} equal {@code 1e-3}. */
  private static final Comparator<JsonNode> BY_VALUE =
      (one, other) ->
          one.isNumber() && other.isNumber()
              ? one.decimalValue().compareTo(other.decimalValue())
              : one.equals(other) ? 0 : 1;

  private final Path history;
  private final SearchSpace space;
  private final List<List<JsonNode>> choices;
  private final Map<String, Integer> indices = new HashMap<>();
  private final Ranking ranking = new Ranking(Objectives.REWARD);

  /** How many results do not fit, by reason. */
  private final Map<String, Integer> misfits = new LinkedHashMap<>();

  private int results;
  private int used;
  private boolean hasUnnamed;

  private EarlierResults(Path history, SearchSpace space) {
    this.history = history;
    this.space = space;
    this.choices = choices(space);
  }

  /**
   * Reads a history.
   *
   * @param earlier the search space of the history, for lines that have only indices
   * @param space the search space of the new search
   * @throws IOException if the file cannot be read, or has no result that fits
   */
  static EarlierResults read(Path history, SearchSpace earlier, SearchSpace space)
      throws IOException {
    EarlierResults all = new EarlierResults(history, space);
    HistoryFile.readNamed(history, earlier).forEach(all::add);
    if (all.results == 0) {
      throw new IOException("that search has no results");
    }
    if (!all.misfits.isEmpty() && all.ranking.best().isEmpty()) {
      throw new IOException(
          "that search had another search space, and none of its successful results fits this one: "
              + all.commonestMisfit());
    }
    return all;
  }

  /** Whether two spaces have the same decisions in the same order, however a number is spelled. */
  static boolean isSame(SearchSpace one, SearchSpace other) {
    if (one.size() != other.size()) {
      return false;
    }
    List<List<JsonNode>> first = choices(one);
    List<List<JsonNode>> second = choices(other);
    return IntStream.range(0, one.size())
        .allMatch(
            step ->
                one.name(step).equals(other.name(step))
                    && one.decisions()
                        .get(step)
                        .conditions()
                        .equals(other.decisions().get(step).conditions())
                    && one.choices(step) == other.choices(step)
                    && IntStream.range(0, one.choices(step))
                        .allMatch(
                            i -> first.get(step).get(i).equals(BY_VALUE, second.get(step).get(i))));
  }

  private static List<List<JsonNode>> choices(SearchSpace space) {
    return space.decisions().stream()
        .map(decision -> decision.choices().stream().map(NamedResult::value).toList())
        .toList();
  }

  private void add(NamedResult result) {
    results++;
    hasUnnamed |= !result.isRecorded();
    int[] values = new int[space.size()];
    for (int step = 0; step < values.length; step++) {
      values[step] = index(step, result.choices().path(space.name(step)));
    }
    Optional<String> misfit = misfit(result.choices(), values);
    if (misfit.isPresent()) {
      misfits.merge(misfit.get(), 1, Integer::sum);
    } else {
      Architecture architecture = space.architecture(values);
      var unused = ranking.add(Trial.of(used++, architecture, result.report()));
    }
  }

  /** Returns the index of a value among a decision's choices; -1 if it is none of them. */
  private int index(int step, JsonNode value) {
    List<JsonNode> all = choices.get(step);
    String text = value.toString();
    return indices.computeIfAbsent(
        step + " " + text,
        any ->
            IntStream.range(0, all.size())
                .filter(i -> all.get(i).equals(BY_VALUE, value))
                .boxed()
                .min(Comparator.comparing(i -> !all.get(i).toString().equals(text)))
                .orElse(-1));
  }

  private Optional<String> misfit(JsonNode recorded, int[] values) {
    boolean[] active = space.active(values);
    Set<String> names = new HashSet<>();
    for (int step = 0; step < values.length; step++) {
      String name = space.name(step);
      if (active[step] && values[step] < 0) {
        return Optional.of(
            recorded.has(name)
                ? "%s has no choice %s".formatted(name, recorded.get(name))
                : "the results do not say which choice of %s they had".formatted(name));
      }
      if (active[step]) {
        names.add(name);
      }
    }
    return recorded.properties().stream()
        .map(Map.Entry::getKey)
        .filter(name -> !names.contains(name))
        .findFirst()
        .map(name -> "the results depend on %s, which this search does not choose".formatted(name));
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
