package org.actornas.programs.supernet;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.RunSnapshot;

/**
 * The architecture that has won the finals of a user's supernet, as the page receives it.
 *
 * @param minibatches the length of its training from scratch
 * @param numbers all that the program has measured after that training
 */
record SupernetWinner(int finalists, long minibatches, List<Report.NamedNumber> numbers) {
  static SupernetWinner of(FinalsResult finals) {
    return new SupernetWinner(
        finals.finalists(), finals.minibatches(), Report.NamedNumber.all(finals.winner()));
  }

  /** The winner of a run; empty if it has none. */
  static Optional<SupernetWinner> in(RunSnapshot run) {
    return run.finals()
        .map(SupernetWinner::of)
        .map(
            one ->
                new SupernetWinner(
                    one.finalists,
                    one.minibatches,
                    withObjective(run, one.numbers).stream()
                        .filter(number -> !one.repeatsSize(number, run))
                        .toList()));
  }

  /**
   * Whether a number of the test, such as test_flops, is the same for other data and other weights.
   */
  private boolean repeatsSize(Report.NamedNumber tested, RunSnapshot run) {
    String name = tested.name().replaceFirst("^test_", "");
    return !name.equals(tested.name())
        && !name.equals(run.objectives().main().name())
        && number(name) == tested.value()
        && run.candidates().anyMatch(one -> one.result().number(name) == tested.value());
  }

  /** Puts the main objective of a run's best trial first. A reward is not among its numbers. */
  static List<Report.NamedNumber> withObjective(RunSnapshot run, List<Report.NamedNumber> numbers) {
    String name = run.objectives().main().name();
    return Stream.concat(
            run
                .best()
                .map(best -> new Report.NamedNumber(name, run.objectives().of(best)))
                .stream(),
            numbers.stream().filter(one -> !one.name().equals(name)))
        .toList();
  }

  double number(String name) {
    return Report.NamedNumber.find(numbers, name);
  }

  String sentence(SupernetWords words) {
    return String.format(
        Locale.ROOT,
        "After %s for %,d %s, %s has %s.",
        words.training(),
        minibatches,
        minibatches == 1 ? "minibatch" : "minibatches",
        finalists == 1 ? "the chosen model" : "the best of " + finalists + " finalists",
        list(numbers));
  }

  /** Names the models whose best weights were not their last ones. It ends in a blank, if any. */
  static String keptWeights(FinalsResult finals) {
    List<String> earlier =
        finals.kept().entrySet().stream()
            .filter(one -> one.getValue() < finals.minibatches())
            .map(
                one ->
                    one.getValue() == 0
                        ? "the untrained ones in %s/".formatted(one.getKey())
                        : String.format(
                            Locale.ROOT, "of minibatch %,d in %s/", one.getValue(), one.getKey()))
            .toList();
    return earlier.isEmpty()
        ? ""
        : "The best validated weights were kept: %s. ".formatted(String.join(", and ", earlier));
  }

  static String list(List<Report.NamedNumber> numbers) {
    return numbers.stream()
        .map(one -> one.name() + " " + NumberText.fourDigits(one.value()))
        .collect(Collectors.joining(", "));
  }
}
