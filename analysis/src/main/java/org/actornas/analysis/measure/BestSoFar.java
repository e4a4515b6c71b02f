package org.actornas.analysis.measure;

import static java.util.Comparator.comparingDouble;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * Compares strategies by their best values after equal numbers of evaluations.
 *
 * @param summary one sentence about the best architecture
 * @param verdict remarks on the evaluations that did not run to their end
 * @param budgets the numbers of evaluations after which strategies are compared, ascending. None
 *     exceeds the length of the shortest run
 */
public record BestSoFar(String summary, List<String> verdict, List<Integer> budgets) {
  static BestSoFar of(List<RunEvidence> runs) {
    int most = commonLength(runs);
    List<Integer> budgets =
        IntStream.of(most / 4, most / 2, most).filter(n -> n > 0).distinct().boxed().toList();
    List<String> verdict = new ArrayList<>();
    count(runs, Report::hasFailed, "The program failed in %d of %d trials.")
        .ifPresent(verdict::add);
    count(
            runs,
            Report::isPartial,
            "%d of %d trials were stopped early. They rank below the complete ones.")
        .ifPresent(verdict::add);
    return new BestSoFar(best(runs), verdict, budgets);
  }

  /**
   * The number of trials after which all runs are compared. Confirmations take the luck out of a
   * result, so they count only if all runs are equally long.
   */
  static int commonLength(List<RunEvidence> runs) {
    boolean areEqual = runs.stream().map(run -> run.trials().size()).distinct().count() == 1;
    return runs.stream()
        .mapToInt(
            run ->
                (int) run.trials().stream().takeWhile(one -> areEqual || !one.confirms()).count())
        .min()
        .orElseThrow();
  }

  /** Returns a run's best value after some evaluations; NaN if none of them is complete. */
  public static double bestOf(RunEvidence run, int evaluations) {
    return run.bestSoFar()[evaluations - 1];
  }

  private static String best(List<RunEvidence> runs) {
    return runs.stream()
        .filter(run -> Double.isFinite(run.ranking().bestValue()))
        .min(
            comparingDouble((RunEvidence run) -> run.terms().cost(run.ranking().bestValue()))
                .thenComparingLong(BestSoFar::trialsUntilBest))
        .map(BestSoFar::found)
        .orElse(
            reports(runs).allMatch(Report::hasFailed)
                ? "The program failed in all trials."
                : reports(runs).anyMatch(Report::isComplete)
                    ? "No architecture meets the constraints."
                    : "No trial ran to its end.");
  }

  private static long trialsUntilBest(RunEvidence run) {
    Architecture best = run.ranking().best().orElseThrow().architecture();
    return 1 + run.trials().stream().takeWhile(one -> !one.architecture().equals(best)).count();
  }

  private static String found(RunEvidence run) {
    Trial best = run.ranking().best().orElseThrow().trial();
    return run.terms()
        .say(
            "The best {noun}%s has {a objective} of %s. The strategy %s with seed %d found it after %d of %d trials.",
            run.terms().objectives().constraints().isEmpty() ? "" : " within the constraints",
            run.terms().objective().text(run.value(best)),
            run.plainLabel(),
            run.seed(),
            trialsUntilBest(run),
            run.trials().size());
  }

  /** Says how many of all evaluations are of a kind; empty if none is. */
  private static Optional<String> count(
      List<RunEvidence> runs, Predicate<Report> kind, String sentence) {
    long count = reports(runs).filter(kind).count();
    return count == 0
        ? Optional.empty()
        : Optional.of(sentence.formatted(count, reports(runs).count()));
  }

  private static Stream<Report> reports(List<RunEvidence> runs) {
    return runs.stream().flatMap(run -> run.trials().stream()).map(Trial::result);
  }
}
