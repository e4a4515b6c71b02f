package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.analysis.evidence.ControllerTrace;
import org.actornas.analysis.measure.EditDistance.Labels;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.CellOutput;
import org.actornas.protocol.architecture.RecurrentCell;
import org.hipparchus.util.MathArrays;

/**
 * Computes the paper's Table 1: how the similarity of two architectures correlates with the
 * distance between their final controller states.
 */
final class StateDistances {
  private final MantelTest test;
  private final List<RecurrentCell> cells;
  private final List<double[]> states;
  private final PairMatrix distances;

  /**
   * @param output the nodes whose mean is a cell's output
   */
  StateDistances(ControllerTrace trace, CellOutput output, MeasureSettings settings) {
    test = new MantelTest(settings);
    cells =
        trace.architectures().stream()
            .map(architecture -> new RecurrentCell(architecture, output))
            .toList();
    states = Arrays.asList(trace.finalHidden());
    distances = PairMatrix.of(states, MathArrays::distance);
  }

  /**
   * Computes a row of Table 1. The performance column leaves out architectures that have no finite
   * perplexity.
   */
  Map<PairMeasure, Correlation> correlations(List<Candidate> candidates) {
    Optional<String> undefined = undefined();
    Map<PairMeasure, Correlation> row = new EnumMap<>(PairMeasure.class);
    for (PairMeasure measure : PairMeasure.values()) {
      row.put(
          measure,
          undefined.isPresent()
              ? Correlation.undefined(distances.values().length, undefined.get())
              : correlation(measure, candidates));
    }
    return row;
  }

  private Optional<String> undefined() {
    if (cells.size() < 3) {
      return Optional.of("fewer than three distinct cells");
    }
    if (!Arrays.stream(distances.values()).allMatch(Double::isFinite)) {
      return Optional.of("a hidden state is not finite");
    }
    return distances.isConstant()
        ? Optional.of("all hidden states are equally far apart")
        : Optional.empty();
  }

  private Correlation correlation(PairMeasure measure, List<Candidate> candidates) {
    return switch (measure) {
      case COMMON_ACTIVATIONS -> common(CommonParts::activations);
      case COMMON_ACTIVATIONS_ON_COMMON_EDGES -> common(CommonParts::activationsOnEdges);
      case COMMON_CONNECTIONS -> common(CommonParts::connections);
      case COMMON_EDGES -> common(CommonParts::edges);
      case EDIT_DISTANCE -> editDistance(Labels.COUNTED);
      case EDIT_DISTANCE_UNLABELLED -> editDistance(Labels.IGNORED);
      case PERFORMANCE -> performance(candidates);
    };
  }

  private Correlation correlate(PairMatrix ofStates, PairMatrix measure) {
    return measure.isConstant()
        ? Correlation.undefined(measure.values().length, "it is the same for all pairs")
        : test.correlate(ofStates, measure);
  }

  private Correlation common(ToIntFunction<CommonParts> count) {
    return correlate(
        distances, PairMatrix.of(cells, (a, b) -> count.applyAsInt(CommonParts.of(a, b))));
  }

  private Correlation editDistance(Labels labels) {
    int nodes = cells.get(0).nodes();
    if (nodes > EditDistance.MAX_NODES) {
      return Correlation.undefined(
          distances.values().length,
          "edit distances are computed for up to %d nodes, and the cells have %d"
              .formatted(EditDistance.MAX_NODES, nodes));
    }
    return correlate(
        distances, PairMatrix.parallel(cells, () -> new EditDistance(labels)::between));
  }

  private Correlation performance(List<Candidate> candidates) {
    Map<Architecture, Double> known = new HashMap<>();
    candidates.forEach(cell -> known.put(cell.architecture(), cell.perplexity()));
    double[] perplexities =
        cells.stream()
            .mapToDouble(cell -> known.getOrDefault(cell.architecture(), Double.NaN))
            .toArray();
    List<Integer> finite =
        IntStream.range(0, perplexities.length)
            .filter(i -> Double.isFinite(perplexities[i]))
            .boxed()
            .toList();
    if (finite.size() < 3) {
      return Correlation.undefined(0, "fewer than three architectures have a finite perplexity");
    }
    PairMatrix ofStates =
        PairMatrix.of(finite, (i, j) -> MathArrays.distance(states.get(i), states.get(j)));
    return ofStates.isConstant()
        ? Correlation.undefined(ofStates.values().length, "all hidden states are equally far apart")
        : correlate(
            ofStates, PairMatrix.of(finite, (i, j) -> Math.abs(perplexities[i] - perplexities[j])));
  }
}
