package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.Controller;
import org.actornas.controller.finals.TrainedModels;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Presentation;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunFacts;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.runs.ShownPhase;
import org.actornas.runs.Summary;
import org.actornas.runs.TrialsCsv;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.HistoryFile;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.worker.engine.Problem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a search's final output: the best/ folder, pareto.csv and run.json. */
public final class FinishedRun {
  private static final Logger LOG = LoggerFactory.getLogger(FinishedRun.class);
  private static final Map<String, RunFile> DRAWINGS =
      Map.of("svg", RunFile.BEST_SVG, "dot", RunFile.BEST_DOT);

  private final String id;
  private final String code;
  private final Fence fence;
  private final SearchParts parts;
  private final Problem problem;
  private final Presentation presentation;
  private boolean hasLostWinner;

  /**
   * @param code the version and commit of the program
   * @param fence writes the files, unless another leader has taken over the run
   */
  public FinishedRun(String id, String code, Fence fence, SearchParts parts) {
    this.id = id;
    this.code = code;
    this.fence = fence;
    this.parts = parts;
    this.problem = parts.problem();
    this.presentation = problem.presentation();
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
    if (ended.how() instanceof SearchEnd.Completed end
        && parts.supernet().isPresent()
        && problem.schedule().budget().has(Budget.Part.TIME)) {
      writePlan(ended.epochs(), end.finals().map(TrainedModels::plan));
    }
    Summary summary = summary(ended, preparing);
    writeFacts(summary, started, workers, devices);
    if (hasLostWinner) {
      throw new SearchFailedException(
          Reason.SEARCH,
          "the search has ended without a model: the chosen model's weights in %s are lost. The run keeps its trials and the architecture. %s"
              .formatted(
                  RunFile.copies(fence.run()),
                  problem.presentation().program().isEmpty()
                      ? "nas train trains it again."
                      : "More budget trains a new model."));
    }
    if (summary.run().complete()) {
      new WinnerFiles(fence).deleteStates();
      summary.best().ifPresent(best -> logFinished(summary, best.architecture()));
    } else if (problem.stateExporter().filter(Problem.StateExporter::copies).isPresent()) {
      exportLatest();
    }
    presentation.warn(summary, LOG);
    return summary;
  }

  private void exportLatest() throws SearchFailedException {
    try {
      var _ = new LatestModel(fence.run(), problem).export();
    } catch (IOException e) {
      // A command that needs the model tries again, and says why it fails.
    }
  }

  private void logFinished(Summary summary, Architecture best) {
    Objective objective = summary.objective();

    NamedNumber value =
        new NamedNumber(objective.name().replaceAll("\\W", "_"), summary.bestValue());
    NamedNumber reward = new NamedNumber(Objective.REWARD.name(), -objective.cost(value.value()));
    boolean isReward = objective.measuresReward();
    LogEvent.SEARCH_FINISHED.log(
        LOG,
        isReward ? Optional.empty() : value,
        best.text(),
        summary.elapsed().toMillis() / 1000.0,
        isReward || summary.result().ranksAllTrials() ? reward : Optional.empty(),
        Optional.of(problem.space().json(best)).filter(json -> presentation.notation().isEmpty()),
        presentation.notation().map(notation -> notation.apply(best)));
  }

  /** The trials that the result rests on. Only the history has all trials of a search. */
  private List<Trial> trials(SearchEnd end) throws SearchFailedException {
    if (problem.objectives().comparesAllTrials()) {
      return history();
    }
    if (end instanceof SearchEnd.Stopped stopped) {
      return stopped.candidates().isEmpty()
          ? stopped.best().stream().toList()
          : stopped.candidates();
    }
    SearchEnd.Completed completed = (SearchEnd.Completed) end;
    return Stream.concat(
            completed.candidates().stream(),
            completed.finals().stream()
                .flatMap(finals -> finals.winners().stream())
                .map(Finalist::trial))
        .toList();
  }

  private List<Trial> history() throws SearchFailedException {
    Path history = RunFile.HISTORY.in(fence.run());
    try {
      return HistoryFile.read(history, problem.space()).lines();
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.SEARCH, "%s can't be read: %s".formatted(history, e), e);
    }
  }

  private Optional<FinalsResult> installWinner(SearchEnd end) throws SearchFailedException {
    if (!(end instanceof SearchEnd.Completed completed) || completed.finals().isEmpty()) {
      return Optional.empty();
    }
    FinalsResult numbers =
        completed
            .finals()
            .get()
            .numbers(problem.objectives().main(), parts.config().startingPoints());
    try {
      hasLostWinner = !new WinnerFiles(fence).install(completed.finals().get(), numbers, problem);
      return Optional.of(numbers);
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.SEARCH,
          "the trained model can't be written: %s. Resume the search to try again".formatted(e),
          e);
    }
  }

  private Summary summary(Controller.Ended ended, Duration preparing) throws SearchFailedException {
    boolean complete = ended.how() instanceof SearchEnd.Completed;
    List<Diagnostic> doubts = new ArrayList<>();
    RunSnapshot result =
        RunSnapshot.of(
                complete ? RunState.FINISHED : RunState.STOPPED,
                parts.config().plan(),
                parts.corpusFacts(),
                epochs(doubts),
                trials(ended.how()))
            .with(installWinner(ended.how()))
            .ledBy(complete ? Optional.empty() : leader(doubts));
    // a program may raise a doubt in any trial, also in one that the result does not rest on
    boolean needsAll = problem.presentation().program().isPresent() && !result.ranksAllTrials();
    doubts.addAll(RunDiagnostics.about(result, needsAll ? history() : result.history()));
    Optional<Trial> best = result.ranking().best().map(Ranking.Entry::trial);
    if (best.isPresent()) {
      writeBest(best.get().architecture());
    }
    writeFront(result);
    return new Summary(
        new Summary.Run(id, ended.epochs(), complete, fence.run(), files(best)),
        result,
        Summary.Samples.of(result),
        new Summary.Cost(presentation.amounts(ended.effort()), phases(ended, preparing)),
        doubts);
  }

  private Optional<Trial> leader(List<Diagnostic> doubts) {
    try {
      return presentation.offersUnfinishedModel()
          ? Runs.at(fence.run()).read().leader()
          : Optional.empty();
    } catch (UnreadableRunException e) {
      doubts.add(
          Diagnostic.warning("run-unreadable", "The model so far is unknown: " + e.getMessage()));
      return Optional.empty();
    }
  }

  /** A search must not lose its result because a file that only the doubts need is gone. */
  private List<EpochsFile.Epoch> epochs(List<Diagnostic> doubts) {
    try {
      return Runs.at(fence.run()).epochs(warning -> {});
    } catch (IOException e) {
      doubts.add(
          Diagnostic.warning(
              "run-unreadable",
              "The result was not checked, because a file of the run can't be read: " + e));
      return List.of();
    }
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
    files.put("best " + presentation.key(), RunFile.BEST_SVG.in(run));
    files.put("architecture", RunFile.BEST_ARCHITECTURE.in(run));
    if (Files.exists(RunFile.TRAINING_RESULT.in(run))) {
      files.put("trained model", RunFile.BEST.in(run));
    }
    files.put("trained yardstick", RunFile.YARDSTICK.in(run));
    files.put("weights", RunFile.WINNER_WEIGHTS.in(run));
    files.put("Pareto front", RunFile.FRONT.in(run));
    files.put("plan", RunFile.PLAN.in(run));
    files.put("epochs", RunFile.EPOCHS.in(run));
    files.put("history", RunFile.HISTORY.in(run));
    files.put("TensorBoard", RunFile.CURVES.in(run));
    if (parts.config().hasTrialFolders()) {
      best.ifPresent(
          trial -> files.put("output of the best", RunFile.evaluation(run, trial.step())));
    } else if (presentation.program().isPresent()) {
      files.put("program output", RunFile.EVALUATIONS.in(run));
    }
    files.put("log", RunFile.LOGS.in(run));
    files.values().removeIf(file -> !Files.exists(file));
    return files;
  }

  private void writeBest(Architecture architecture) throws SearchFailedException {
    Path run = fence.run();
    try {
      Files.createDirectories(RunFile.BEST.in(run));
      write(RunFile.BEST_ARCHITECTURE.in(run), problem.json(architecture) + "\n");
      for (Presentation.Form form : presentation.forms()) {
        RunFile file = DRAWINGS.get(form.name());
        if (file != null) {
          write(file.in(run), presentation.write(form.name(), architecture).orElseThrow());
        }
      }
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.SEARCH,
          "the best architecture (%s) can't be written: %s".formatted(architecture, e),
          e);
    }
  }

  private void writePlan(int epochs, Optional<FinalsPlan> finals) throws SearchFailedException {
    StringBuilder text =
        new StringBuilder(
            """
            # How this run divided its time. nas run --config plan.conf repeats it, unless it was extended.
            include "config.conf"
            nas.budget.time = 0
            nas.workers.lease-length = 0 s
            nas.search.epochs = %d
            """
                .formatted(epochs));
    SearchConfig config = parts.config();
    if (config.compileInTime() != config.compile()
        && config.tensorFlowDevices().stream().anyMatch(Device::isGpu)) {
      text.append("nas.tensorflow.compile = never\n");
    }
    finals.ifPresent(
        plan -> {
          text.append("nas.finals.candidates = " + plan.finalists() + "\nnas.finals.rounds = [\n");
          plan.rounds()
              .forEach(
                  one ->
                      text.append(
                          "  { goal = " + one.goal() + ", total = " + one.total() + " }\n"));
          text.append("]\n");
        });
    try {
      write(RunFile.PLAN.in(fence.run()), text.toString());
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.SEARCH, "%s can't be written: %s".formatted(RunFile.PLAN, e), e);
    }
  }

  private void writeFront(RunSnapshot result) throws SearchFailedException {
    if (problem.objectives().others().isEmpty()) {
      return;
    }
    try {
      write(RunFile.FRONT.in(fence.run()), TrialsCsv.ofFront(result));
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.SEARCH, "%s can't be written: %s".formatted(RunFile.FRONT, e), e);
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
            summary.result().plan().strategy().label(),
            parts.config().recipeName(),
            summary.result().plan().seed(),
            code,
            summary.run().complete(),
            summary.run().epochs(),
            Optional.of(problem.objectives()),
            summary.result().corpus(),
            new RunFacts.MachineFacts(
                System.getProperty("os.name") + " " + System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version().toString(),
                Gpus.TENSORFLOW_VERSION,
                workers,
                String.join(", ", devices)),
            started.truncatedTo(ChronoUnit.SECONDS).toString(),
            seconds,
            summary.cost().amounts());
    try {
      facts.write(fence.run(), fence);
    } catch (IOException e) {
      throw new SearchFailedException(Reason.SEARCH, "run.json can't be written: " + e, e);
    }
  }
}
