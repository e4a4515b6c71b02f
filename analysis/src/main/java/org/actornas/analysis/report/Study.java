package org.actornas.analysis.report;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.evidence.TrainedBest;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.analysis.report.figure.Look;

/**
 * The findings of runs, grouped by strategy.
 *
 * @param groups the groups, one per strategy. Random search comes first
 */
record Study(List<Group> groups, StudyFindings findings) {
  /**
   * The findings of the runs of one strategy.
   *
   * @param seeds the first run of each seed
   */
  record Group(ReportedStrategy strategy, List<RunFindings> runs, List<RunFindings> seeds) {
    String label() {
      return strategy.label();
    }

    Look look() {
      return strategy.look();
    }

    String key() {
      return strategy.key();
    }

    boolean isRandom() {
      return first().evidence().isRandom();
    }

    RunFindings first() {
      return runs.get(0);
    }

    /** Formats the mean over seeds. */
    String mean(ToDoubleFunction<RunFindings> value, DoubleFunction<String> form) {
      return ReportedStrategy.mean(seeds.stream().mapToDouble(value).toArray(), form);
    }
  }

  static Study of(StudyFindings findings) {
    List<StrategyRuns<RunEvidence>> strategies =
        StrategyRuns.of(findings.runs().values().stream().map(RunFindings::evidence).toList());
    List<ReportedStrategy> shown = ReportedStrategy.of(strategies);
    Function<List<RunEvidence>, List<RunFindings>> findingsOf =
        runs -> runs.stream().map(run -> requireNonNull(findings.runs().get(run.id()))).toList();
    List<Group> groups = new ArrayList<>();
    for (int i = 0; i < shown.size(); i++) {
      groups.add(
          new Group(
              shown.get(i),
              findingsOf.apply(strategies.get(i).runs()),
              findingsOf.apply(strategies.get(i).seeds())));
    }
    return new Study(groups, findings);
  }

  List<ReportedStrategy> strategies() {
    return groups.stream().map(Group::strategy).toList();
  }

  Stream<RunFindings> runs() {
    return groups.stream().flatMap(group -> group.runs().stream());
  }

  List<Group> trained() {
    return groups.stream().filter(group -> !group.isRandom()).toList();
  }

  /** The strategies that train a policy network. */
  List<Group> controllers() {
    return groups.stream().filter(group -> group.first().evidence().hasPolicy()).toList();
  }

  boolean hasRandom() {
    return groups.stream().anyMatch(Group::isRandom);
  }

  boolean hasSeveralSeeds() {
    return groups.stream().anyMatch(group -> group.seeds().size() > 1);
  }

  /** Returns the caption text that explains the bands; empty if each strategy has one seed. */
  String bandCaption() {
    return hasSeveralSeeds()
        ? " Lines are means over seeds; bands reach from the lowest to the highest seed."
        : "";
  }

  /**
   * Returns the run whose best cell has the lowest validation perplexity after full training from
   * scratch. If no run has a fully trained cell, returns the first run in the order of {@link
   * RunEvidence#BEST_FIRST}. The test split is not used.
   */
  RunFindings best() {
    return runs()
        .min(
            Comparator.comparingDouble(
                    (RunFindings run) ->
                        run.evidence()
                            .best()
                            .map(TrainedBest::validPerplexity)
                            .orElse(Double.POSITIVE_INFINITY))
                .thenComparing(RunFindings::evidence, RunEvidence.BEST_FIRST))
        .orElseThrow();
  }
}
