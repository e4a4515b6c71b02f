package org.actornas.analysis.report;

import static java.util.Comparator.comparingDouble;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ReportAdditions.FullTraining;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/**
 * The findings of runs, grouped by strategy.
 *
 * @param strategies the strategies. Random search comes first
 */
record Study(List<ReportedStrategy> strategies, StudyFindings findings) {

  static Study of(StudyFindings findings) {
    return new Study(ReportedStrategy.of(findings), findings);
  }

  Stream<RunFindings> runs() {
    return strategies.stream().flatMap(strategy -> strategy.runs().stream());
  }

  /** The first run, which stands for all in what they have in common. */
  RunEvidence first() {
    return strategies.get(0).first().evidence();
  }

  SearchTerms terms() {
    return first().terms();
  }

  /** See {@link SearchTerms#say}. */
  String say(String text, Object... values) {
    return terms().say(text, values);
  }

  /** Formats a value of the objective. */
  String text(double value) {
    return text(terms().objective(), value);
  }

  private static String text(Objective objective, double value) {
    return Double.isNaN(value) ? PageNumbers.NONE : objective.text(value).replace('-', '−');
  }

  /** The trials of all runs. */
  List<Trial> trials() {
    return findings.runs().values().stream()
        .flatMap(run -> run.evidence().trials().stream())
        .toList();
  }

  /** The trials that can be ranked together. Runs with shared weights each have their own scale. */
  List<Trial> comparable() {
    return findings.bestSoFar().isPresent() ? trials() : best().candidates();
  }

  /** Returns the caption text that names the {@link #comparable} trials. */
  String comparableCaption() {
    if (findings.bestSoFar().isEmpty()) {
      return say(
          " The {nouns} are the final candidates of the run %s, under its shared weights.",
          best().id());
    }
    return runs().count() > 1 ? " All runs count together." : "";
  }

  /** Formats a result's {@link TradeOffs#numbers}, and then its choice for each decision's name. */
  List<String> numbersAndChoices(Ranking.Entry entry) {
    Map<String, Object> choices = terms().space().choicesOf(entry.architecture());
    return Stream.concat(
            numbers(entry),
            terms().space().names().stream()
                .map(name -> choices.getOrDefault(name, PageNumbers.NONE).toString()))
        .toList();
  }

  Stream<String> numbers(Ranking.Entry entry) {
    return TradeOffs.numbers(terms().objectives()).stream()
        .map(number -> text(number, number.of(entry.report())));
  }

  /**
   * The runs with a trace of their controller. Beside those, random search stands for an untrained
   * controller, as in the paper.
   */
  Stream<RunFindings> traced() {
    List<RunFindings> traced =
        controllersAndRandom().stream()
            .flatMap(strategy -> strategy.runs().stream())
            .filter(run -> run.evidence().traces().trained().size() > 0)
            .toList();
    return traced.stream().anyMatch(run -> run.evidence().hasPolicy())
        ? traced.stream()
        : Stream.of();
  }

  /** Returns the caption text that explains random search among the {@link #traced} runs. */
  String untrainedCaption() {
    return traced().anyMatch(run -> run.evidence().isRandom())
        ? " Random search has no controller. As in the paper, it is measured with an untrained network."
        : "";
  }

  boolean hasTrained() {
    return !strategies.stream().allMatch(ReportedStrategy::isRandom);
  }

  /** The strategies that train a policy network. */
  List<ReportedStrategy> controllers() {
    return strategies.stream().filter(ReportedStrategy::hasPolicy).toList();
  }

  boolean hasController() {
    return !controllers().isEmpty();
  }

  /** The {@link #controllers}, with random search as their reference; empty if there are none. */
  List<ReportedStrategy> controllersAndRandom() {
    return strategies.stream()
        .filter(one -> one.hasPolicy() || (one.isRandom() && hasController()))
        .toList();
  }

  boolean hasRandom() {
    return strategies.stream().anyMatch(ReportedStrategy::isRandom);
  }

  boolean hasSeveralSeeds() {
    return strategies.stream().anyMatch(strategy -> strategy.seeds().size() > 1);
  }

  /** Returns the caption text that explains the bands; empty if each strategy has one seed. */
  String bandCaption() {
    return hasSeveralSeeds()
        ? " Lines are means over seeds; bands reach from the lowest to the highest seed."
        : "";
  }

  /**
   * Returns the run with the best validation value after full training from scratch. If no run has
   * one, returns the first run in the order of {@link RunEvidence#BEST_FIRST}. The test split is
   * not used.
   */
  RunEvidence best() {
    return runs()
        .map(RunFindings::evidence)
        .min(
            comparingDouble((RunEvidence run) -> terms().cost(fullTraining(run).validation()))
                .thenComparing(RunEvidence.BEST_FIRST))
        .orElseThrow();
  }

  static FullTraining fullTraining(RunEvidence run) {
    return run.additions().fullTraining().orElse(FullTraining.NOT_YET);
  }
}
