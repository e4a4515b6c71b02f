package org.actornas.web;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.TrialState;
import org.jspecify.annotations.Nullable;

/**
 * A row of a run's history, as the page shows it.
 *
 * @param line the line number in history.jsonl, from 1
 * @param result the reward and the named numbers of the trial, and how it ended
 * @param report the result if a program has reported it, or else null
 * @param value the value of the main objective
 * @param meanValue the mean value of the architecture's repeats; NaN unless this row counts in it
 * @param repeats the number of rows that count in {@code meanValue}; 0 unless this row does
 * @param choices the value of each decision as text; null if it is inactive
 * @param started when the evaluation began; empty if unknown
 * @param confirms whether the trial repeats one of the best architectures
 * @param invalid whether the trial has failed because a number was not finite
 */
record CellRow(
    int line,
    String stage,
    int epoch,
    long step,
    List<Integer> decisions,
    double perplexity,
    double reward,
    double entropy,
    String worker,
    long policyVersion,
    long weightsVersion,
    @Nullable ReportView report,
    double meanReward,
    int repeats,
    ReportView result,
    double value,
    double meanValue,
    List<@Nullable String> choices,
    String state,
    String started,
    double seconds,
    boolean confirms,
    boolean invalid,
    String notation) {
  /** The name of the number that has keys and parameters of its own in the released answers. */
  static final String PERPLEXITY = "perplexity";

  /** The released key is only for the objective, not for a program's number of that name. */
  static double perplexity(Trial trial, RunSnapshot record) {
    return record.objectives().main().name().equals(PERPLEXITY)
        ? record.objectives().of(trial)
        : Double.NaN;
  }

  static CellRow of(int line, Trial trial, RunSnapshot record) {
    Optional<Ranking.Entry> mean = record.ranking().meanOf(trial);
    return new CellRow(
        line,
        trial.stage().label(),
        trial.epoch(),
        trial.step(),
        IntStream.of(trial.architecture().decisions()).boxed().toList(),
        perplexity(trial, record),
        trial.reward(),
        trial.origin().entropy(),
        trial.origin().worker(),
        trial.origin().policyVersion(),
        trial.origin().weightsVersion(),
        record.presentation().program().isPresent() ? ReportView.of(trial.result()) : null,
        mean.map(entry -> entry.report().reward()).orElse(Double.NaN),
        mean.map(Ranking.Entry::counted).orElse(0),
        ReportView.of(trial.result()),
        record.objectives().of(trial),
        mean.map(entry -> record.objectives().of(entry.trial())).orElse(Double.NaN),
        choices(record.problem().space(), trial.architecture()),
        TrialState.of(trial, record).label(),
        trial
            .result()
            .timing()
            .map(one -> Instant.ofEpochMilli(one.startMillis()).toString())
            .orElse(""),
        seconds(trial),
        trial.confirms(),
        trial.result().isInvalid(),
        notation(trial.architecture(), record));
  }

  /** The architecture in one line, as the commands read it. */
  static String notation(Architecture architecture, RunSnapshot record) {
    return record.presentation().notation().orElse(Architecture::text).apply(architecture);
  }

  static double seconds(Trial trial) {
    return trial.result().timing().map(Course::seconds).orElse(Double.NaN);
  }

  static List<@Nullable String> choices(SearchSpace space, Architecture architecture) {
    int[] levels = architecture.decisions();
    boolean[] active = space.active(levels);
    List<@Nullable String> choices = new ArrayList<>();
    for (int i = 0; i < levels.length; i++) {
      choices.add(active[i] ? space.decisions().get(i).value(levels[i]).toString() : null);
    }
    return choices;
  }
}
