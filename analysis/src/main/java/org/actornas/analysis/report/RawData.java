package org.actornas.analysis.report;

import static org.actornas.analysis.report.figure.Csv.number;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ControllerTrace;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.figure.Csv;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/** The numbers behind the figures, for each run and before any mean over seeds. */
final class RawData {
  private RawData() {}

  /** The text of each CSV file, by its name without extension. */
  static Map<String, String> of(Study study) {
    String objective = study.terms().objective().name();
    SearchSpace space = study.terms().space();
    List<String> decisions = IntStream.range(0, space.size()).mapToObj(space::label).toList();
    int units =
        study
            .runs()
            .flatMap(run -> traces(run).values().stream())
            .flatMap(trace -> Arrays.stream(trace.finalHidden()))
            .mapToInt(state -> state.length)
            .max()
            .orElse(0);
    List<String> traced = List.of("controller", "architecture");
    boolean hasLeaders = study.findings().bestSoFar().isPresent();
    List<String> further = hasLeaders ? FurtherNumbers.names(study) : List.of();
    return Map.of(
        "best-so-far",
        csv(
            study,
            joined(List.of("evaluations", "architecture", objective), further.stream()),
            run -> hasLeaders ? leaders(run.evidence(), further) : Stream.of()),
        "epochs",
        csv(
            study,
            List.of(
                "epoch",
                "training",
                "mean_" + objective,
                "mean_reward",
                "baseline",
                "mean_entropy",
                "policy_loss",
                "reconstruction_loss"),
            RawData::epochs),
        "decisions",
        csv(
            study,
            List.of("epoch", "decision", "entropy", "share_of_commonest"),
            RawData::decisions),
        "samples",
        csv(
            study,
            joined(List.of("stage", "step", objective, "architecture"), decisions.stream()),
            RawData::samples),
        "choices",
        csv(
            study,
            List.of("decision", "choice", "probability", "share_of_samples"),
            RawData::choices),
        "argmax-probabilities",
        csv(
            study,
            joined(traced, decisions.stream()),
            run -> traced(run, ControllerTrace::argmaxProbabilities, space.size())),
        "hidden-states",
        csv(
            study,
            joined(traced, IntStream.range(0, units).mapToObj(unit -> "unit_" + unit)),
            run -> traced(run, ControllerTrace::finalHidden, units)),
        "table1",
        csv(study, List.of("measure", "spearman", "p_value"), RawData::table1));
  }

  private static String csv(
      Study study, List<String> head, Function<RunFindings, Stream<List<String>>> rowsOf) {
    List<List<String>> rows =
        new ArrayList<>(List.of(joined(List.of("run", "strategy", "seed"), head.stream())));
    for (RunFindings findings : study.runs().toList()) {
      RunEvidence run = findings.evidence();
      List<String> name = List.of(run.id(), run.label(), Long.toString(run.seed()));
      rowsOf.apply(findings).forEach(row -> rows.add(joined(name, row.stream())));
    }
    return Csv.text(rows);
  }

  private static List<String> joined(List<String> first, Stream<String> rest) {
    return Stream.concat(first.stream(), rest).toList();
  }

  private static Stream<String> numbers(double... values) {
    return Arrays.stream(values).mapToObj(Csv::number);
  }

  private static Stream<List<String>> leaders(RunEvidence run, List<String> further) {
    List<Optional<Trial>> leaders = run.leaders();
    return IntStream.range(0, leaders.size())
        .boxed()
        .flatMap(
            i ->
                leaders.get(i).stream()
                    .map(
                        best ->
                            joined(
                                List.of(
                                    Integer.toString(i + 1),
                                    best.architecture().text(),
                                    number(run.value(best))),
                                further.stream().map(name -> number(best.result().number(name))))));
  }

  private static Stream<List<String>> epochs(RunFindings run) {
    return run.evidence().epochs().stream()
        .map(
            one ->
                numbers(
                        one.epoch(),
                        one.training(),
                        one.meanValue(),
                        one.meanReward(),
                        one.baseline(),
                        one.meanEntropy(),
                        one.losses().policy(),
                        one.losses().reconstruction())
                    .toList());
  }

  private static Stream<List<String>> decisions(RunFindings run) {
    SearchSpace space = run.evidence().terms().space();
    return run.evidence().decisions().stream()
        .flatMap(
            one ->
                IntStream.range(0, one.entropies().size())
                    .mapToObj(
                        step ->
                            List.of(
                                number(one.epoch()),
                                space.label(step),
                                number(one.entropies().get(step)),
                                number(one.shares().get(step)))));
  }

  private static Stream<List<String>> samples(RunFindings findings) {
    RunEvidence run = findings.evidence();
    return run.trials().stream()
        .map(
            trial ->
                joined(
                    List.of(
                        trial.stage().label(),
                        Long.toString(trial.step()),
                        number(run.value(trial)),
                        trial.architecture().text()),
                    values(run.terms().space(), trial.architecture())));
  }

  private static Stream<String> values(SearchSpace space, Architecture architecture) {
    boolean[] decided = decided(space, architecture);
    return IntStream.range(0, space.size())
        .mapToObj(
            step ->
                decided[step]
                    ? space.decisions().get(step).value(architecture.decision(step)).toString()
                    : "");
  }

  /** A finalist may have only the first decisions of its candidate. */
  private static boolean[] decided(SearchSpace space, Architecture architecture) {
    boolean[] decided = space.active(Arrays.copyOf(architecture.decisions(), space.size()));
    Arrays.fill(decided, Math.min(architecture.size(), decided.length), decided.length, false);
    return decided;
  }

  /** A range of numbers has no rows, because its values are too many. */
  private static Stream<List<String>> choices(RunFindings findings) {
    RunEvidence run = findings.evidence();
    SearchSpace space = run.terms().space();
    List<Trial> finalSamples = run.trials(Phase.DERIVATION);
    List<Trial> samples = finalSamples.isEmpty() ? run.trials() : finalSamples;
    List<boolean[]> decided =
        samples.stream().map(trial -> decided(space, trial.architecture())).toList();
    List<List<Double>> learned = run.traces().choices();
    List<List<String>> rows = new ArrayList<>();
    for (int step = 0; step < space.size(); step++) {
      if (space.decisions().get(step).range().isEmpty()) {
        double[] counts = new double[space.choices(step)];
        for (int i = 0; i < samples.size(); i++) {
          if (decided.get(i)[step]) {
            counts[samples.get(i).architecture().decision(step)]++;
          }
        }
        double sum = DoubleStream.of(counts).sum();
        for (int choice = 0; choice < counts.length; choice++) {
          double probability = learned.isEmpty() ? Double.NaN : learned.get(step).get(choice);
          rows.add(
              joined(
                  List.of(space.label(step), space.choice(step, choice)),
                  numbers(probability, counts[choice] / sum)));
        }
      }
    }
    return rows.stream();
  }

  private static Map<String, ControllerTrace> traces(RunFindings run) {
    RunEvidence.Traces traces = run.evidence().traces();
    String last = run.evidence().hasPolicy() ? "final" : "untrained";
    return new TreeMap<>(Map.of("initial", traces.untrained(), last, traces.trained()));
  }

  private static Stream<List<String>> traced(
      RunFindings run, Function<ControllerTrace, double[][]> valuesOf, int columns) {
    List<List<String>> rows = new ArrayList<>();
    traces(run)
        .forEach(
            (controller, trace) -> {
              for (int i = 0; i < trace.size(); i++) {
                Stream<String> padded =
                    Stream.concat(numbers(valuesOf.apply(trace)[i]), Stream.generate(() -> ""))
                        .limit(columns);
                rows.add(joined(List.of(controller, trace.architectures().get(i).text()), padded));
              }
            });
    return rows.stream();
  }

  private static Stream<List<String>> table1(RunFindings run) {
    return run.table1().entrySet().stream()
        .map(
            one ->
                joined(
                    List.of(one.getKey()),
                    numbers(one.getValue().coefficient(), one.getValue().pValue())));
  }
}
