package org.actornas.deploy.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.drawing.CellDot;
import org.actornas.analysis.drawing.CellSvg;
import org.actornas.analysis.evidence.CorpusEvidence;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.Controller;
import org.actornas.controller.recorder.RunStorage;
import org.actornas.controller.search.Effort;
import org.actornas.controller.search.SearchEnd;
import org.actornas.deploy.folder.Note;
import org.actornas.deploy.folder.Run;
import org.actornas.deploy.folder.RunFacts;
import org.actornas.deploy.folder.RunState;
import org.actornas.deploy.folder.SearchFailedException;
import org.actornas.deploy.folder.SearchFailedException.Reason;
import org.actornas.deploy.folder.ShownPhase;
import org.actornas.deploy.folder.Summary;
import org.actornas.deploy.recurrent.LanguageModelSettings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.RecurrentCell;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Quality;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tensorflow.TensorFlow;

/** Writes a search's final output: the best/ folder and run.json. */
public final class FinishedRun {
  private static final Logger LOG = LoggerFactory.getLogger(FinishedRun.class);

  private final String id;
  private final String code;
  private final Fence fence;
  private final SearchParts parts;

  /**
   * @param code the version and commit of the program
   * @param fence writes the files, unless another leader has taken over the run
   */
  public FinishedRun(String id, String code, Fence fence, SearchParts parts) {
    this.id = id;
    this.code = code;
    this.fence = fence;
    this.parts = parts;
  }

  /**
   * Writes the files, unless another leader has taken over the run.
   *
   * @param started when this process began to work on the run
   * @param preparing the time from {@code started} to the start of the controller
   * @param workers the number of workers
   * @param devices the devices that the workers used
   * @throws SearchFailedException if the search failed, or a file can't be written
   */
  public Summary write(
      Controller.Ended ended,
      Instant started,
      Duration preparing,
      int workers,
      List<String> devices)
      throws SearchFailedException {
    if (ended.how() instanceof SearchEnd.Failed end) {
      throw new SearchFailedException(Reason.SEARCH, "the search failed: " + end.reason());
    }
    Optional<Trial> best =
        ended.how() instanceof SearchEnd.Completed end
            ? Optional.of(end.best())
            : ((SearchEnd.Stopped) ended.how()).best();
    if (best.isPresent()) {
      writeBest(best.get().architecture());
    }
    Summary summary = summary(ended, best, preparing);
    writeFacts(summary, started, workers, devices);
    if (summary.run().complete() && best.isPresent()) {
      LogEvent.SEARCH_FINISHED.log(
          LOG,
          best.filter(cell -> cell.report().isEmpty()).map(Trial::perplexity),
          best.get().architecture().text(),
          summary.elapsed().toMillis() / 1000.0,
          best.flatMap(Trial::report).map(Report::reward),
          best.filter(line -> line.report().isPresent())
              .map(line -> parts.config().space().json(line.architecture())));
    }
    summary
        .quality()
        .flatMap(Quality::remedy)
        .ifPresent(
            remedy ->
                LogEvent.RESULT_POOR.log(
                    LOG,
                    best.orElseThrow().perplexity(),
                    summary.corpus().orElseThrow().unigramPerplexity(),
                    summary.corpus().orElseThrow().vocabulary(),
                    remedy.text()));
    return summary;
  }

  /** The evaluations that the result rests on: all of a program, or else the final candidates. */
  private List<Trial> results(Run run, SearchEnd end) throws SearchFailedException {
    if (parts.sharedCorpus().isPresent()) {
      return end instanceof SearchEnd.Completed completed
          ? completed.candidates()
          : ((SearchEnd.Stopped) end).candidates();
    }
    try {
      return run.history(parts.config(), warning -> {});
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.SEARCH, "%s can't be read: %s".formatted(RunFile.HISTORY.in(run.folder()), e), e);
    }
  }

  /** A search must not lose its result because a file that only the doubts need is gone. */
  private List<String> doubts(Run run, RunState state) {
    try {
      return Note.doubts(run.ended(state, parts.config()));
    } catch (IOException e) {
      return List.of("The result was not checked, because a file of the run can't be read: " + e);
    }
  }

  private Summary summary(Controller.Ended ended, Optional<Trial> best, Duration preparing)
      throws SearchFailedException {
    boolean complete = ended.how() instanceof SearchEnd.Completed;
    Run run = Run.in(fence.run());
    List<Trial> candidates = results(run, ended.how());
    return new Summary(
        new Summary.Run(
            id,
            parts.config().run().strategy().label(),
            parts.config().run().seed(),
            ended.epochs(),
            complete,
            fence.run(),
            files(best)),
        best,
        Summary.Trials.of(candidates, parts.config().space()),
        Summary.Samples.of(
            candidates,
            parts.config().search().candidates().count(),
            parts.sharedCorpus().isPresent()
                && parts.config().search().candidates().areEstimated()),
        parts
            .sharedCorpus()
            .map(
                corpus ->
                    new CorpusEvidence(
                        corpus.vocabulary(), corpus.unigramPerplexity(), corpus.unknownWords())),
        new Summary.Cost(tokens(ended.effort()), phases(ended, preparing)),
        doubts(run, complete ? RunState.FINISHED : RunState.STOPPED));
  }

  /** The number of training and evaluation tokens processed. */
  private long tokens(Effort effort) {
    LanguageModelSettings model = parts.config().model();
    return effort.minibatches() * model.batch() * model.bpttSteps() + effort.evaluatedTokens();
  }

  private static Map<ShownPhase, Duration> phases(Controller.Ended ended, Duration preparing) {
    Map<ShownPhase, Duration> phases = new EnumMap<>(ShownPhase.class);
    ended
        .effort()
        .nanos()
        .forEach(
            (phase, nanos) ->
                phases.merge(ShownPhase.of(phase), Duration.ofNanos(nanos), Duration::plus));
    phases.put(ShownPhase.PREPARING, preparing);
    return phases;
  }

  private Map<String, Path> files(Optional<Trial> best) {
    Path run = fence.run();
    Map<String, Path> files = new LinkedHashMap<>();
    files.put(Summary.CELL_PICTURE, RunFile.BEST_SVG.in(run));
    files.put("architecture", RunFile.BEST_ARCHITECTURE.in(run));
    files.put("epochs", RunFile.EPOCHS.in(run));
    files.put("history", RunFile.HISTORY.in(run));
    files.put("TensorBoard", RunFile.CURVES.in(run));
    best.ifPresent(
        architecture ->
            files.put("output of the best", RunStorage.evaluation(run, architecture.step())));
    files.put("log", RunFile.LOGS.in(run));
    files.values().removeIf(file -> !Files.exists(file));
    return files;
  }

  private void writeBest(Architecture architecture) throws SearchFailedException {
    Path run = fence.run();
    try {
      Files.createDirectories(RunFile.BEST.in(run));
      write(RunFile.BEST_ARCHITECTURE.in(run), parts.problem().json(architecture) + "\n");
      if (parts.config().searchesCells()) {
        RecurrentCell cell = parts.config().model().cell(architecture);
        write(RunFile.BEST_SVG.in(run), CellSvg.draw(cell));
        write(RunFile.BEST_DOT.in(run), CellDot.draw(cell));
      }
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.SEARCH,
          "the best architecture (%s) can't be written: %s".formatted(architecture, e),
          e);
    }
  }

  private void write(Path file, String text) throws IOException {
    fence.write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  private void writeFacts(Summary summary, Instant started, int workers, List<String> devices)
      throws SearchFailedException {
    Map<String, Double> seconds = new LinkedHashMap<>();
    summary
        .cost()
        .phases()
        .forEach((phase, time) -> seconds.put(phase.key(), time.toMillis() / 1000.0));
    RunFacts facts =
        new RunFacts(
            RunFacts.VERSION,
            id,
            summary.run().strategy(),
            summary.run().seed(),
            code,
            summary.run().complete(),
            summary.run().epochs(),
            parts.corpusFacts(),
            new RunFacts.MachineFacts(
                System.getProperty("os.name") + " " + System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version().toString(),
                TensorFlow.version(),
                workers,
                String.join(", ", devices)),
            started.truncatedTo(ChronoUnit.SECONDS).toString(),
            seconds);
    try {
      facts.write(fence.run(), fence);
    } catch (IOException e) {
      throw new SearchFailedException(Reason.SEARCH, "run.json can't be written: " + e, e);
    }
  }
}
