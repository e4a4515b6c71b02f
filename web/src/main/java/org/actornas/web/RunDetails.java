package org.actornas.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Presentation;
import org.actornas.runs.Run;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunOutline;
import org.actornas.runs.RunProgress;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.TrialState;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.json.ObjectiveRow;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.RunAnswer;
import org.jspecify.annotations.Nullable;

/**
 * The overview of a run.
 *
 * @param columns the columns of epochs.csv
 * @param yardstick a value that any useful result beats; null if none is known
 * @param unigramPerplexity the value of the yardstick if it is a perplexity, or else NaN
 * @param maxEntropy the entropy of a policy that chooses uniformly at random, in nats per
 *     architecture
 * @param numbers the names of the numbers that trials have besides the reward and the objective
 * @param best the best architecture; null before the first evaluation
 * @param trained its result after training from scratch; null if it has not been trained
 * @param finals the models of the finals; null unless they have more to show than a winner
 * @param comparison the numbers of the chosen model; empty until its training has ended
 * @param answer what has become of the user's own model; null for a run without one
 * @param tables the problem's own tables
 * @param notes sentences about the results so far
 * @param facts name-value pairs that describe the run
 * @param epochFacts the names of the facts that describe an epoch
 * @param texts the words for each of the {@code decisions}
 * @param hasRepeats whether the mean of an architecture has several evaluations behind it
 * @param hasCandidates whether the search ends with final candidates
 * @param hasFinalists whether several models compete after the search
 * @param hasDownload whether the folder best/ can be downloaded
 * @param forms the forms in which architectures can be exported
 * @param hasController whether the strategy has a policy network
 */
record RunDetails(
    @JsonUnwrapped RunSummary summary,
    @JsonUnwrapped Progress progress,
    @JsonUnwrapped Terms terms,
    Map<String, List<Double>> columns,
    Presentation.@Nullable Yardstick yardstick,
    double unigramPerplexity,
    double maxEntropy,
    @Nullable Best best,
    @Nullable Object trained,
    @Nullable FinalsTable finals,
    List<Compared> comparison,
    @Nullable RunAnswer answer,
    List<ResultTable> tables,
    List<DiagnosticView> notes,
    List<List<String>> facts,
    List<String> epochFacts,
    List<SearchSpace.Decision> decisions,
    List<Texts> texts,
    List<String> numbers,
    boolean hasRepeats,
    boolean hasCandidates,
    boolean hasFinalists,
    boolean hasDrawings,
    boolean hasDownload,
    List<Presentation.Form> forms,
    boolean hasController,
    int trials,
    List<Bound> constraints) {

  /** A constraint, and the same in words. */
  record Bound(String name, double min, double max, String text) {
    static Bound of(Constraint one) {
      return new Bound(one.name(), one.min(), one.max(), one.text());
    }
  }

  /** A number of the chosen model, and that of the baseline model if there is one. */
  record Compared(String name, @Nullable Double chosen, @Nullable Double baseline) {
    static List<Compared> all(FinalsResult finals) {
      return finals.winner().entrySet().stream()
          .map(
              one ->
                  new Compared(one.getKey(), one.getValue(), finals.yardstick().get(one.getKey())))
          .toList();
    }
  }

  /** The range of a decision. */
  record Extent(double min, double max, boolean log, boolean integer) {
    static Extent of(NumberRange range) {
      NumberRange.Bounds bounds = range.bounds();
      return new Extent(
          bounds.min().doubleValue(), bounds.max().doubleValue(), bounds.log(), bounds.integer());
    }
  }

  /**
   * The progress of a search.
   *
   * @param phase the phase of a running search. Of any other search, the last one with a result
   * @param done the minibatches, controller steps or candidates that are done in the phase; in the
   *     finals, a percentage
   * @param fraction the elapsed share of the estimated total time, 0 to 1; NaN if unknown
   */
  record Progress(String phase, int done, int total, double fraction) {
    static Progress of(RunProgress now) {
      double fraction =
          now.remaining()
              .map(left -> now.seconds() / (now.seconds() + left.toMillis() / 1e3))
              .orElse(Double.NaN);
      boolean isInFinals = now.phase().equals(Phase.FINALS.label());
      return new Progress(
          now.phase(),
          isInFinals ? (int) (100 * now.fraction()) : now.done(),
          isInFinals ? 100 : now.total(),
          fraction);
    }

    /** Says where a search that does not run has got to. */
    static Progress of(RunSnapshot record) {
      SearchSettings search = record.problem().schedule();
      double fraction = record.state() == RunState.FINISHED ? 1 : Double.NaN;
      int planned = record.cellsToRetrain();
      int scored = (int) record.candidates().count();
      if (record.finalsDone().isPresent() && record.retrained() >= planned) {
        double done = record.state() == RunState.FINISHED ? 1 : record.finalsDone().get();
        return new Progress(Phase.FINALS.label(), (int) (100 * done), 100, fraction);
      }
      if (planned > 0 && scored == search.candidates().count()) {
        return new Progress(Phase.RETRAINING.label(), record.retrained(), planned, fraction);
      }
      if (scored > 0) {
        return new Progress(
            Phase.DERIVATION.label(), scored, search.candidates().count(), fraction);
      }
      int current = record.epochs().size() + 1;
      int steps =
          (int)
              record.history().stream()
                  .filter(cell -> cell.epoch() == current)
                  .mapToLong(Trial::step)
                  .distinct()
                  .count();
      return new Progress(
          steps > 0 ? Phase.CONTROLLER.label() : "", steps, search.controller().steps(), fraction);
    }
  }

  /**
   * A decision and its choices as text. A browser that parses the values would turn 1.0 into 1.
   *
   * @param label a name that no other decision has
   * @param choices each choice as a person reads it
   * @param json each choice as JSON
   * @param group the name of its group of similar decisions; empty if it has none
   * @param range null if the choices are listed. The choices of a range are its bins
   */
  record Texts(
      String label, List<String> choices, List<String> json, String group, @Nullable Extent range) {
    static Texts of(SearchSpace space, int step, Presentation presentation) {
      return new Texts(
          space.label(step),
          IntStream.range(0, space.choices(step)).mapToObj(i -> space.choice(step, i)).toList(),
          IntStream.range(0, space.choices(step)).mapToObj(i -> space.json(step, i)).toList(),
          presentation.group(step),
          space.decisions().get(step).range().map(Extent::of).orElse(null));
    }
  }

  /**
   * The best architecture. For repeats, its numbers are their means. {@link CellRow} describes the
   * other components.
   *
   * @param measuredOn {@code whole-split}, {@code minibatch}, {@code interim} or {@code program}
   * @param repeats the number of evaluations that count in the result
   */
  record Best(
      List<Integer> decisions,
      String text,
      double perplexity,
      String measuredOn,
      @Nullable ReportView report,
      int repeats,
      String stage,
      ReportView result,
      double value,
      int line,
      long step,
      List<@Nullable String> choices,
      String state,
      List<Remarks.NamedText> quotes,
      List<Remarks.NamedText> texts) {
    static Best of(Ranking.Entry best, RunSnapshot record) {
      Remarks remarks = record.remarksOf(best.trial());
      CellRow row = CellRow.of(lineOf(best, record), best.trial(), record);
      String data =
          best.trial().stage() == Phase.CONTROLLER
              ? "minibatch"
              : RunSnapshot.isInterim(best.trial()) ? "interim" : "whole-split";
      return new Best(
          row.decisions(),
          row.notation(),
          row.perplexity(),
          row.report() != null && record.ranksAllTrials() ? "program" : data,
          row.report(),
          best.counted(),
          row.stage(),
          row.result(),
          row.value(),
          row.line(),
          row.step(),
          row.choices(),
          row.state(),
          remarks.quotes(),
          remarks.texts());
    }

    /** The line of the first trial that counts in a result. */
    static int lineOf(Ranking.Entry entry, RunSnapshot record) {
      List<Trial> history = record.history();
      return 1
          + IntStream.range(0, history.size())
              .filter(
                  i ->
                      history
                          .get(i)
                          .with(TrialState.ranked(history.get(i), record))
                          .equals(entry.trial()))
              .findFirst()
              .orElseThrow();
    }
  }

  static RunDetails of(Run run) throws UnreadableRunException {
    RunSnapshot record = run.read();
    Optional<RunProgress> progress = run.progress(record.state());
    RunSummary summary = RunSummary.of(run, RunOutline.of(record, progress));
    SearchSpace space = record.problem().space();
    Presentation presentation = record.presentation();
    String objective = record.objectives().main().name();
    Presentation.Yardstick yardstick = record.yardstick().orElse(null);
    return new RunDetails(
        summary,
        progress.map(Progress::of).orElseGet(() -> Progress.of(record)),
        Terms.of(ObjectiveRow.of(record.objectives()), presentation),
        columns(record),
        yardstick,
        yardstick != null && objective.equals(CellRow.PERPLEXITY) ? yardstick.value() : Double.NaN,
        space.maxEntropy(),
        record.ranking().best().map(best -> Best.of(best, record)).orElse(null),
        trained(run, presentation),
        record.finalsTable().orElse(null),
        record.finals().map(Compared::all).orElse(List.of()),
        run.answer().orElse(null),
        run.leadingTables(),
        RunDiagnostics.about(record).stream().map(DiagnosticView::of).toList(),
        Terms.pairs(facts(record)),
        List.copyOf(epochFacts(record).keySet()),
        space.decisions(),
        IntStream.range(0, space.size()).mapToObj(i -> Texts.of(space, i, presentation)).toList(),
        record.history().stream()
            .flatMap(trial -> trial.result().numbers().stream().map(NamedNumber::name))
            .filter(name -> !name.equals(objective))
            .distinct()
            .toList(),
        record.history().stream()
            .flatMap(trial -> record.ranking().meanOf(trial).stream())
            .anyMatch(mean -> mean.evaluations() > 1),
        record.problem().schedule().candidates().count() > 0,
        finalists(record) > 1,
        presentation.forms().stream().anyMatch(form -> form.name().equals(RunPages.DRAWING)),
        RunDownloads.isReady(run.folder(), record.state()),
        presentation.forms(),
        record.plan().strategy().hasPolicy(),
        record.history().size(),
        record.objectives().constraints().stream().map(Bound::of).toList());
  }

  private static int finalists(RunSnapshot record) {
    return record
        .finals()
        .map(FinalsResult::finalists)
        .or(() -> record.work().finals().map(FinalsPlan::finalists))
        .orElse(0);
  }

  private static @Nullable Object trained(Run run, Presentation presentation)
      throws UnreadableRunException {
    try {
      return presentation.trained(run.folder()).orElse(null);
    } catch (IOException e) {
      throw new UnreadableRunException(run.folder(), String.valueOf(e.getMessage()), e);
    }
  }

  private static Map<String, List<Double>> columns(RunSnapshot record) {
    List<EpochsFile.Epoch> epochs = record.rankedEpochs();
    Map<String, List<Double>> columns = new LinkedHashMap<>();
    columns.put("epoch", epochs.stream().map(epoch -> (double) epoch.epoch()).toList());
    for (Metric metric : Metric.values()) {
      String name = metric.column(record.objectives());
      columns.put(name, epochs.stream().map(epoch -> epoch.value(metric)).toList());
    }
    columns.put("seconds", epochs.stream().map(EpochsFile.Epoch::seconds).toList());
    return columns;
  }

  private static Map<String, String> facts(RunSnapshot record) {
    Map<String, String> facts = new LinkedHashMap<>(record.presentation().facts(record));
    Optional<String> program = record.presentation().program();
    if (program.isPresent()) {
      int all = record.history().size();
      long failed = all - record.history().stream().filter(record.objectives()::succeeded).count();
      facts.put("program", program.get());
      facts.put("trials", String.format(Locale.ROOT, "%,d", all));
      facts.put("failed trials", String.format(Locale.ROOT, "%,d", failed));
      if (record.ranksAllTrials()) {
        facts.put("stopped early", String.format(Locale.ROOT, "%,d", record.stopped()));
      }
    }
    facts.put("strategy", record.plan().strategy().label());
    facts.put("seed", Long.toString(record.plan().seed()));
    SearchSettings search = record.problem().schedule();
    Budget budget = search.budget();
    budget.parts().forEach(part -> facts.put("budget." + part.label(), budget.text(part)));
    facts.putAll(epochFacts(record));
    putUnlessZero(facts, "final candidates", search.candidates().count());
    return facts;
  }

  private static Map<String, String> epochFacts(RunSnapshot record) {
    Map<String, String> facts = new LinkedHashMap<>();
    SearchSettings search = record.problem().schedule();
    putUnlessZero(facts, "minibatches per epoch", search.shared().minibatches());
    putUnlessZero(
        facts,
        record.plan().strategy().hasPolicy() ? "controller steps per epoch" : "steps per epoch",
        search.controller().steps());
    return facts;
  }

  private static void putUnlessZero(Map<String, String> facts, String name, int count) {
    if (count > 0) {
      facts.put(name, Integer.toString(count));
    }
  }
}
