package org.actornas.analysis.evidence;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/** What a problem adds to the report on one of its runs. Each part is optional. */
public interface ReportAdditions {
  /** The places where a problem can use its own words. An added sentence starts with a space. */
  enum Passage {
    /** The data on which the architectures were evaluated, for the head of the page. */
    DATA,
    /** The word for the data. */
    DATA_NOUN,
    /** A warning about the data. */
    DATA_DOUBT,
    /** The sentence that says how to read the objective. */
    SCALE,
    /** The result of the best architecture's {@link FullTraining}. */
    TRAINED,
    /** The words for the length of that training. */
    TRAINED_FOR,
    /** The sentence that compares the winner of the finals with the yardstick. */
    RESULT,
    /** The notice that the best architecture still lacks it. {@code %s} is the name of the run. */
    NOT_TRAINED,
    /** An added sentence that compares the best architecture with the {@link #references}. */
    REFERENCES,
    /** The name of {@link EpochPoint#training}. */
    TRAINING,
    /** The caption of the learning curves. */
    LEARNING,
    /** Added sentences that say how many choices the decisions have. */
    CHOICES,
    /** The name of a controller whose choices are equally likely. */
    UNIFORM
  }

  /** Rows from a publication for one of the report's tables, and a remark for its caption. */
  record Published(List<List<String>> rows, String remark) {
    public static final Published NONE = new Published(List.of(), "");
  }

  /**
   * The objective's values after the best architecture was trained from scratch to the end.
   *
   * @param epochs 0 if the training does not count epochs
   */
  record FullTraining(double validation, double test, int epochs) {
    public static final FullTraining NOT_YET = new FullTraining(Double.NaN, Double.NaN, 0);
  }

  default Map<Passage, String> texts() {
    return Map.of();
  }

  /** Facts about the run's data, by name and in the order of display. */
  default Map<String, String> facts() {
    return Map.of();
  }

  /** What the runs of one report must have in common, by a name in the plural. */
  default Map<String, String> conditions() {
    return Map.of();
  }

  /** A warning about a run whose best candidate has this value. */
  default Optional<String> doubt(double best) {
    return Optional.empty();
  }

  /** Values of the objective that need no search, by name. */
  default Map<String, Double> references() {
    return Map.of();
  }

  /** Empty if the problem cannot train its best architecture. */
  default Optional<FullTraining> fullTraining() {
    return Optional.empty();
  }

  /**
   * Whether the controller learns from the ranks of its rewards, so that its baseline is no reward.
   */
  default boolean learnsFromRanks() {
    return false;
  }

  /** The tables that come first. */
  default List<ResultTable> leadingTables() {
    return List.of();
  }

  /** The models of the finals; empty unless they have tried several settings. */
  default Optional<FinalsTable> finals() {
    return Optional.empty();
  }

  /** Draws an architecture as an HTML {@code figure}. */
  default Optional<String> figure(Architecture architecture) {
    return Optional.empty();
  }

  /** The columns of Table 1, except the last one, which compares the objective. */
  default List<PairMeasure> pairMeasures(SearchSpace space) {
    return List.of(PairMeasure.commonChoices(space));
  }

  /** Divides the decisions among the charts of Figures 1 and 4. */
  default List<DecisionKind> decisionKinds(SearchSpace space) {
    int[] steps =
        IntStream.range(0, space.size()).filter(step -> space.choices(step) > 1).toArray();
    return List.of(DecisionKind.of("decisions", "decision", steps, space::label));
  }

  /**
   * Returns a publication's numbers for a table.
   *
   * @param table "figure2-summary" or "table1"
   */
  default Published published(String table) {
    return Published.NONE;
  }
}
