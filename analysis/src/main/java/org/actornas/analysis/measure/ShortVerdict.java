package org.actornas.analysis.measure;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;

/**
 * The verdict of a study for one screen.
 *
 * @param tables the comparisons, with one table for each criterion
 * @param sentences what the tables cannot show, such as warnings
 */
public record ShortVerdict(List<ResultTable> tables, List<String> sentences) {
  private static final String NONE = "-";

  /** Returns the short form; empty if the study compares nothing. */
  public static Optional<ShortVerdict> of(StudyFindings findings) {
    List<Comparison> all = findings.comparisons();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    List<StrategyRuns> strategies =
        StrategyRuns.of(findings.runs().values().stream().map(RunFindings::evidence).toList());
    List<Comparison> deciding = all.stream().filter(one -> one.criterion().decides()).toList();
    List<String> sentences = new ArrayList<>(Doubts.merged(strategies));
    sentences.addAll(Verdict.undecided(strategies, deciding));
    sentences.addAll(Verdict.caveats(strategies, all));
    findings.bestSoFar().ifPresent(best -> sentences.addAll(best.verdict()));
    Map<String, List<Comparison>> byTitle =
        (deciding.isEmpty() ? all : deciding)
            .stream().collect(groupingBy(ShortVerdict::title, LinkedHashMap::new, toList()));
    return Optional.of(
        new ShortVerdict(
            byTitle.values().stream().map(same -> table(same, findings)).toList(), sentences));
  }

  private static String title(Comparison comparison) {
    SearchTerms terms = comparison.row().terms();
    Criterion criterion = comparison.criterion();
    return terms.say(
        "%s, %s ({better} is better)",
        SearchTerms.capitalized(criterion.number(terms, "each search")), criterion.occasion(terms));
  }

  private static ResultTable table(List<Comparison> comparisons, StudyFindings findings) {
    List<String> head =
        new ArrayList<>(
            List.of("strategy", "median", "against", "median", "won-tied-lost", "verdict"));
    List<List<String>> rows = comparisons.stream().map(ShortVerdict::row).toList();
    String caption = "Medians and wins are over the seeds.";
    if (findings.answers().isPresent()
        && comparisons.stream().anyMatch(one -> one.row().hasPolicy())) {
      head.add("remembers");
      caption += " Remembers: the controller's decisions depend on earlier ones.";
      for (int i = 0; i < rows.size(); i++) {
        rows.get(i).add(remembering(comparisons.get(i).row(), findings));
      }
    }
    return new ResultTable("strategies", title(comparisons.get(0)), caption, head, rows);
  }

  private static List<String> row(Comparison one) {
    SearchTerms terms = one.row().terms();
    return new ArrayList<>(
        List.of(
            one.row().plainLabel(),
            Verdict.number(terms, one.median(Comparison.Seed::value)),
            one.against().plainLabel(),
            Verdict.number(terms, one.median(Comparison.Seed::other)),
            "%d-%d-%d".formatted(one.better(), one.equal(), one.worse()),
            verdict(one)));
  }

  private static String verdict(Comparison one) {
    if (!one.criterion().decides() || one.unfair().isPresent() || Verdict.lacksSeeds(one)) {
      return NONE;
    }
    String outcome =
        switch (one.outcome()) {
          case BETTER -> "better";
          case WORSE -> "worse";
          case NOT_SHOWN -> "unknown";
        };
    return outcome + ", " + Verdict.pValue(one.pValue());
  }

  /** Counts the seeds whose controller remembers, among those that can be judged. */
  private static String remembering(StrategyRuns strategy, StudyFindings findings) {
    List<ControllerState.Conditioning> judged =
        strategy.seeds().stream()
            .filter(run -> run.hasPolicy() && !Doubts.isNearlyUntrained(run))
            .map(
                run ->
                    Objects.requireNonNull(findings.runs().get(run.id())).trained().conditioning())
            .filter(one -> one != ControllerState.Conditioning.UNKNOWN)
            .toList();
    return judged.isEmpty()
        ? NONE
        : "%d of %d"
            .formatted(
                Collections.frequency(judged, ControllerState.Conditioning.EARLIER_CHOICES),
                judged.size());
  }
}
