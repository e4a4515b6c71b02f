package org.actornas.programs.supernet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;

/** Says what a search with simple designs has gained over them. */
record SearchWorth(RunSnapshot run, FinalsResult finals) {
  /** Among fewer finalists, even good shared weights often rank by chance. */
  private static final int ENOUGH = 6;

  private static final List<String> FOUND =
      List.of(FinalsResult.DESIGN, FinalsResult.MIXTURE, FinalsResult.SAMPLE);

  List<Diagnostic> notes() {
    List<Diagnostic> notes = new ArrayList<>();
    if (finals.entrants().stream().anyMatch(one -> FOUND.contains(one.name()))) {
      first(one -> one.folder().equals(RunFile.BEST.toString()))
          .ifPresent(chosen -> notes.add(Diagnostic.note(RunDiagnostics.WORTH, text(chosen))));
      if (!run.problem().schedule().trainsTrials() && ranksByChance()) {
        notes.add(
            Diagnostic.warning(
                "shared-weights-misleading",
                "The shared weights ranked the finalists no better than chance, so the search may have missed a good architecture."));
      }
    }
    return notes;
  }

  private String text(FinalsResult.Entrant chosen) {
    List<FinalsResult.Entrant> rivals =
        finals.entrants().stream().filter(one -> one.bracket() == chosen.bracket()).toList();
    // a design may have entered with two learning rates, of which the better one is first
    Set<String> named = new HashSet<>(Set.of(chosen.architecture()));
    return Stream.concat(
            rivals.stream().filter(one -> !FOUND.contains(one.name())),
            rivals.stream().filter(one -> one.name().equals(FinalsResult.DESIGN)).limit(1))
        .filter(rival -> rival.minibatches() > 0 && named.add(rival.architecture()))
        .flatMap(rival -> lead(chosen, rival).stream())
        .collect(
            Collectors.joining(
                "",
                finals.finalists() == 1
                    ? "The only finalist: %s.".formatted(chosen.name())
                    : "Chosen among %d finalists: %s.".formatted(finals.finalists(), chosen.name()),
                ""));
  }

  private Optional<String> lead(FinalsResult.Entrant chosen, FinalsResult.Entrant rival) {
    Objective main = run.objectives().main();
    return after(rival, Integer.MAX_VALUE)
        .map(
            last -> {
              // a mixture has joined after the first round
              Optional<Double> own = after(chosen, last.promotions()).map(main::of);
              return String.format(
                  Locale.ROOT,
                  " After %,d minibatches, %s had %s %s against %s (%s).",
                  rival.minibatches(),
                  own.isPresent() ? "it" : "the best finalist",
                  main.name(),
                  main.text(own.orElse(rival.leader())),
                  main.text(main.of(last)),
                  (FOUND.contains(rival.name()) ? "best " : "") + rival.name());
            });
  }

  /** Whether the shared weights and the first round agree on at most half of the pairs. */
  private boolean ranksByChance() {
    List<double[]> values = new ArrayList<>();
    Objective main = run.objectives().main();
    for (FinalsResult.Entrant one : finals.entrants()) {
      lines(one, Phase.DERIVATION)
          .findFirst()
          .ifPresent(
              shared ->
                  after(one, 0)
                      .ifPresent(own -> values.add(new double[] {main.of(shared), main.of(own)})));
    }
    return values.size() >= ENOUGH
        && values.stream()
                .flatMapToDouble(
                    a ->
                        values.stream()
                            .mapToDouble(b -> Math.signum((a[0] - b[0]) * (a[1] - b[1]))))
                .sum()
            <= 0;
  }

  private Optional<FinalsResult.Entrant> first(Predicate<FinalsResult.Entrant> wanted) {
    return finals.entrants().stream().filter(wanted).findFirst();
  }

  /** An architecture's best result in its last round up to one, which counts from 0. */
  private Optional<Report> after(FinalsResult.Entrant one, int round) {
    Objective main = run.objectives().main();
    return lines(one, Phase.FINALS)
        .filter(line -> line.promotions() <= round)
        .max(
            Comparator.comparingInt(Report::promotions)
                .thenComparingDouble(line -> -main.cost(main.of(line))));
  }

  private Stream<Report> lines(FinalsResult.Entrant one, Phase stage) {
    return run.history().stream()
        .filter(line -> line.stage() == stage && line.epoch() == run.epochs().size())
        .filter(line -> line.architecture().text().equals(one.architecture()))
        .map(Trial::result)
        .filter(line -> !line.hasFailed());
  }
}
