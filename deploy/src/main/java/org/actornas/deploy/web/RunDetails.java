package org.actornas.deploy.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.TrainedBest;
import org.actornas.controller.recorder.EpochsFile;
import org.actornas.controller.search.Metric;
import org.actornas.controller.search.SearchSettings;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.folder.CorpusFacts;
import org.actornas.deploy.folder.Note;
import org.actornas.deploy.folder.Run;
import org.actornas.deploy.folder.RunOutline;
import org.actornas.deploy.folder.RunSnapshot;
import org.actornas.deploy.folder.RunState;
import org.actornas.deploy.folder.UnreadableRunException;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.jspecify.annotations.Nullable;

/**
 * The overview of a run.
 *
 * @param columns the columns of epochs.csv
 * @param unigramPerplexity the perplexity of a model that knows only the word frequencies; NaN
 *     until the corpus has been read
 * @param maxEntropy the entropy of a policy that chooses uniformly at random, in nats per cell
 * @param numbers the names of the metrics that the evaluation program reports besides the reward
 * @param best the best architecture; null before the first evaluation
 * @param trained the best cell after training from scratch; null if it has not been trained
 * @param notes sentences about the results so far
 * @param facts name-value pairs that describe the run
 * @param texts the words for each of the {@code decisions}
 * @param hasRepeats whether the program has evaluated an architecture more than once
 */
record RunDetails(
    @JsonUnwrapped RunSummary summary,
    @JsonUnwrapped Progress progress,
    Map<String, List<Double>> columns,
    double unigramPerplexity,
    double maxEntropy,
    @Nullable Best best,
    @Nullable TrainedBest trained,
    List<Note> notes,
    List<List<String>> facts,
    List<SearchSpace.Decision> decisions,
    List<Texts> texts,
    List<String> numbers,
    boolean hasRepeats) {

  /**
   * The progress of a search.
   *
   * @param phase {@code controller}, {@code derivation} or {@code retraining}; empty until the
   *     first controller step of the current epoch
   * @param done the number of controller steps or candidates that are done in the phase
   * @param fraction the elapsed share of the estimated total time, 0 to 1; NaN if unknown
   */
  record Progress(String phase, int done, int total, double fraction) {
    static Progress of(RunSnapshot record, RunSummary summary) {
      SearchSettings search = record.config().search();
      double fraction =
          record.state() == RunState.FINISHED
              ? 1
              : summary.seconds() / (summary.seconds() + summary.remainingSeconds());
      int planned = record.cellsToRetrain();
      int scored = (int) record.candidates().count();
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
   * @param json each choice as the program receives it
   */
  record Texts(String label, List<String> choices, List<String> json) {
    static List<Texts> of(SearchSpace space) {
      return IntStream.range(0, space.size()).mapToObj(step -> of(space, step)).toList();
    }

    private static Texts of(SearchSpace space, int step) {
      return new Texts(
          space.label(step),
          IntStream.range(0, space.choices(step)).mapToObj(i -> space.choice(step, i)).toList(),
          IntStream.range(0, space.choices(step)).mapToObj(i -> space.json(step, i)).toList());
    }
  }

  /**
   * The best architecture.
   *
   * @param measuredOn {@code whole-split}, {@code minibatch} or {@code program}
   * @param report the evaluation program's report; null if the architecture was evaluated with
   *     shared weights. For repeats, it has their means
   * @param repeats the number of evaluations that count in the result
   */
  record Best(
      List<Integer> decisions,
      String text,
      double perplexity,
      String measuredOn,
      @Nullable Report report,
      int repeats) {
    static Best of(Trial cell, RunSnapshot record) {
      return new Best(
          IntStream.of(cell.architecture().decisions()).boxed().toList(),
          cell.architecture().text(),
          cell.perplexity(),
          cell.report().isPresent()
              ? "program"
              : cell.stage() == Phase.DERIVATION ? "whole-split" : "minibatch",
          cell.report().orElse(null),
          new Standings(record).result(cell).map(Ranking.Entry::counted).orElse(1));
    }
  }

  static RunDetails of(Run run, Instant now) throws UnreadableRunException {
    RunSnapshot record = run.read();
    RunSummary summary = RunSummary.of(run.name(), RunOutline.of(record, now));
    return new RunDetails(
        summary,
        Progress.of(record, summary),
        columns(record.rankedEpochs()),
        record.sharedCorpus().map(CorpusFacts::unigramPerplexity).orElse(Double.NaN),
        record.config().space().maxEntropy(),
        record.best().map(best -> Best.of(best, record)).orElse(null),
        run.trained().orElse(null),
        Note.about(record),
        record.isByProgram() ? factsOfProgram(record) : facts(record),
        record.config().space().decisions(),
        Texts.of(record.config().space()),
        record.history().stream()
            .flatMap(line -> line.report().stream())
            .flatMap(report -> report.numbers().stream().map(NamedNumber::name))
            .distinct()
            .toList(),
        record.isByProgram()
            && record.history().stream().map(Trial::architecture).distinct().count()
                < record.history().size());
  }

  private static Map<String, List<Double>> columns(List<EpochsFile.Epoch> epochs) {
    Map<String, List<Double>> columns = new LinkedHashMap<>();
    columns.put("epoch", column(epochs, epoch -> (double) epoch.epoch()));
    for (Metric metric : Metric.values()) {
      columns.put(metric.column(), column(epochs, epoch -> epoch.value(metric)));
    }
    columns.put("seconds", column(epochs, EpochsFile.Epoch::seconds));
    return columns;
  }

  private static List<Double> column(
      List<EpochsFile.Epoch> epochs, Function<EpochsFile.Epoch, Double> value) {
    return epochs.stream().map(value).toList();
  }

  private static List<List<String>> factsOfProgram(RunSnapshot record) {
    SearchConfig config = record.config();
    long failed = record.history().stream().filter(line -> !line.succeeded()).count();
    return List.of(
        List.of("program", config.problem().presentation().program().orElse("")),
        List.of("evaluations", String.format(Locale.ROOT, "%,d", record.history().size())),
        List.of("failed evaluations", String.format(Locale.ROOT, "%,d", failed)),
        List.of("stopped early", String.format(Locale.ROOT, "%,d", record.stopped())),
        List.of("seed", Long.toString(config.run().seed())),
        List.of(
            "controller steps per epoch", Integer.toString(config.search().controller().steps())));
  }

  private static List<List<String>> facts(RunSnapshot record) {
    List<List<String>> facts = new ArrayList<>();
    record
        .corpus()
        .ifPresent(
            text -> {
              facts.add(List.of("text", text.name()));
              text.shown().forEach((name, value) -> facts.add(List.of(name, value)));
            });
    SearchSettings search = record.config().search();
    facts.add(List.of("seed", Long.toString(record.config().run().seed())));
    facts.add(List.of("hidden size", Integer.toString(record.config().model().hidden())));
    facts.add(List.of("cell nodes", Integer.toString(record.config().model().cells().nodes())));
    facts.add(List.of("minibatches per epoch", Integer.toString(search.shared().minibatches())));
    facts.add(List.of("controller steps per epoch", Integer.toString(search.controller().steps())));
    facts.add(List.of("candidates at the end", Integer.toString(search.candidates().count())));
    return facts;
  }
}
