package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.PairMeasure;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.protocol.architecture.Architecture;
import org.hipparchus.util.MathArrays;

/**
 * Computes the paper's Table 1: how the similarity of two architectures correlates with the
 * distance between their final controller states.
 */
final class StateDistances {
  private final RunEvidence run;
  private final MantelTest test;
  private final List<Architecture> architectures;
  private final List<double[]> states;
  private final PairMatrix distances;

  StateDistances(RunEvidence run, MeasureSettings settings) {
    this.run = run;
    test = new MantelTest(settings);
    architectures = run.traces().trained().architectures();
    states = Arrays.asList(run.traces().trained().finalHidden());
    distances = PairMatrix.of(states, MathArrays::distance);
  }

  /** Computes a row of Table 1, by the titles of its columns. */
  Map<String, Correlation> correlations() {
    Optional<Correlation> none = undefined().map(this::undefined);
    Map<String, Correlation> row = new LinkedHashMap<>();
    for (PairMeasure measure : run.additions().pairMeasures(run.terms().space())) {
      row.put(measure.title(), none.orElseGet(() -> correlation(measure)));
    }
    row.put("performance", none.orElseGet(this::performance));
    return row;
  }

  private Correlation undefined(String reason) {
    return Correlation.undefined(distances.values().length, reason);
  }

  private Optional<String> undefined() {
    if (architectures.size() < 3) {
      return Optional.of(run.terms().say("fewer than three distinct {nouns}"));
    }
    if (!Arrays.stream(distances.values()).allMatch(Double::isFinite)) {
      return Optional.of("a hidden state is not finite");
    }
    return distances.isConstant()
        ? Optional.of("all hidden states are equally far apart")
        : Optional.empty();
  }

  private Correlation correlation(PairMeasure measure) {
    return measure
        .undefined()
        .map(this::undefined)
        .orElseGet(
            () -> correlate(distances, PairMatrix.parallel(architectures, measure.function())));
  }

  private Correlation correlate(PairMatrix ofStates, PairMatrix measure) {
    return measure.isConstant()
        ? Correlation.undefined(measure.values().length, "it is the same for all pairs")
        : test.correlate(ofStates, measure);
  }

  /** Compares the objective's values. Architectures without a final value are left out. */
  private Correlation performance() {
    Map<Architecture, Double> known = new HashMap<>();
    run.ranking().all().stream()
        .filter(entry -> entry.report().isComplete())
        .forEach(entry -> known.put(entry.architecture(), run.value(entry.trial())));
    double[] values =
        architectures.stream().mapToDouble(one -> known.getOrDefault(one, Double.NaN)).toArray();
    List<Integer> finite =
        IntStream.range(0, values.length).filter(i -> Double.isFinite(values[i])).boxed().toList();
    if (finite.size() < 3) {
      return Correlation.undefined(
          0, run.terms().say("fewer than three architectures have a finite {objective}"));
    }
    PairMatrix ofStates =
        PairMatrix.of(finite, (i, j) -> MathArrays.distance(states.get(i), states.get(j)));
    return ofStates.isConstant()
        ? Correlation.undefined(ofStates.values().length, "all hidden states are equally far apart")
        : correlate(ofStates, PairMatrix.of(finite, (i, j) -> Math.abs(values[i] - values[j])));
  }
}
