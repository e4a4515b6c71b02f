package org.actornas.programs.supernet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Presentation;
import org.actornas.runs.Run;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.Summary;
import org.actornas.runs.ValueTable;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.RunAnswer;

/** Shows architectures that share the weights of a user's supernet. */
public final class SupernetPresentation implements Presentation {
  private final Caller caller;
  private final String command;
  private final SupernetWords words;
  private final SupernetModels.Wishes wishes;

  public SupernetPresentation(
      Caller caller, String command, SupernetWords words, SupernetModels.Wishes wishes) {
    this.caller = caller;
    // the command of a caller only connects the search to the function
    this.command = caller == Caller.NONE ? command : caller.function();
    this.words = words;
    this.wishes = wishes;
  }

  private Optional<SupernetModels> models(RunSnapshot run) {
    return run.finals().map(finals -> new SupernetModels(run, finals, wishes));
  }

  @Override
  public Optional<FinalsTable> finalsTable(RunSnapshot run) {
    return models(run).flatMap(SupernetModels::table);
  }

  @Override
  public Optional<ResultTable> comparison(RunSnapshot run) {
    return SupernetWinner.in(run)
        .map(winner -> winner.numbers().stream().map(Report.NamedNumber::name).toList())
        .flatMap(columns -> models(run).map(models -> models.comparison(columns)));
  }

  @Override
  public List<ResultTable> leadingTables(Path run) throws IOException {
    return switch (caller) {
      case SHRINK -> ShrinkTables.read(run);
      case SEARCH_MODEL -> ChoiceTables.read(run, wishes.bounds());
      case NONE -> List.of();
    };
  }

  @Override
  public Optional<RunAnswer> answer(Path run) throws IOException {
    return caller == Caller.SHRINK ? ShrinkAnswer.read(run) : Optional.empty();
  }

  @Override
  public String training() {
    return words.training();
  }

  @Override
  public Optional<String> program() {
    return Optional.of(command);
  }

  @Override
  public Optional<Object> trained(Path run) throws IOException {
    return Files.exists(RunFile.TRAINING_RESULT.in(run))
        ? FinalsResult.read(run).map(SupernetWinner::of)
        : Optional.empty();
  }

  @Override
  public Optional<String> measuredOn(Trial trial) {
    return Optional.of(data(trial.stage()));
  }

  @Override
  public boolean offersUnfinishedModel() {
    return true;
  }

  private String unfinished() {
    return caller == Caller.NONE
        ? "The training is unfinished. nas show --model names the folder with the best weights so far, if the program has written them."
        : "The training is unfinished. actornas.restore loads the best weights so far.";
  }

  private String data(Phase stage) {
    String trial = stage == Phase.CONTROLLER ? words.sample() : words.candidates();
    return (stage.hasOwnWeights() ? "the validation data" : trial) + ", " + weights(stage);
  }

  private String weights(Phase stage) {
    return stage.hasOwnWeights() ? words.trained() : words.shared();
  }

  @Override
  public Map<String, String> mainFacts(RunSnapshot run) {
    return Map.of("supernet", command);
  }

  @Override
  public List<Diagnostic> notes(RunSnapshot run, List<Diagnostic> general) {
    List<Diagnostic> notes = new ArrayList<>();
    SupernetWinner.in(run)
        .ifPresent(winner -> notes.add(Diagnostic.success("result", result(winner, run))));
    models(run).ifPresent(models -> notes.addAll(models.doubts()));
    run.finals().ifPresent(finals -> notes.addAll(new SearchWorth(run, finals).notes()));
    Optional<Trial> winner = run.best().filter(run.objectives()::isWinner);
    if (winner.isEmpty() && run.state() == RunState.FINISHED) {
      notes.add(missingWinner(run));
    }
    run.leader().ifPresent(any -> notes.add(Diagnostic.note("training-unfinished", unfinished())));
    for (Constraint one : run.objectives().constraints()) {
      if (winner.isPresent() && one.violation(one.of(winner.get().result())) > 0) {
        notes.add(
            RunDiagnostics.warning(
                "constraints-missed",
                "The chosen model met %s %s, but misses it after its %s."
                    .formatted(one.text(), words.shared(), words.training())));
      }
    }
    notes.addAll(general);
    return notes;
  }

  @Override
  public List<Diagnostic> notesOnTrials(RunSnapshot run, List<Trial> all) {
    List<Diagnostic> notes = new ArrayList<>();
    long rejected =
        all.stream()
            .filter(
                one ->
                    run.problem().schedule().trainsTrials()
                        && one.stage() == Phase.CONTROLLER
                        && one.result().isInvalid())
            .count();
    if (rejected > 0) {
      notes.add(
          Diagnostic.note(
              "trials-rejected",
              "%d of %d proposals were beyond a bound or could not run, and so did not train."
                  .formatted(rejected, sum(run, Metric.EVALUATIONS))));
    }
    long failed = sum(run, Metric.FAILED_EVALUATIONS) - rejected;
    if (failed > 0) {
      notes.add(
          RunDiagnostics.warning(
              "trials-failed",
              "%d of the controller's %d trials failed. The means leave them out, and nas show --csv says why."
                  .formatted(failed, sum(run, Metric.EVALUATIONS))));
    }
    return notes;
  }

  private String result(SupernetWinner winner, RunSnapshot run) {
    return (winner.sentence(words) + " " + run.finals().map(SupernetWinner::keptWeights).orElse(""))
            .strip()
        + models(run)
            .filter(any -> caller == Caller.NONE)
            .flatMap(SupernetModels::verdict)
            .map(text -> " " + text)
            .orElse("");
  }

  @Override
  public Optional<String> adviceOnBounds(RunSnapshot run) {
    return caller == Caller.SHRINK ? Optional.empty() : SupernetModels.adviceOnBounds(run, wishes);
  }

  private static long sum(RunSnapshot run, Metric count) {
    return run.epochs().stream().mapToLong(epoch -> (long) epoch.value(count)).sum();
  }

  private static Diagnostic missingWinner(RunSnapshot run) {
    String missing = "There is no trained model, because ";
    if (run.problem().finals().isEmpty()) {
      return Diagnostic.note(
          "model-missing", missing + "the search has no finals (finals.budget).");
    }
    return RunDiagnostics.warning(
        "model-missing",
        missing
            + (run.missesConstraints()
                ? "no candidate meets the constraints."
                : run.top().isEmpty()
                    ? "each candidate has failed."
                    : "no finalist was trained to the end. The log names any that failed."));
  }

  @Override
  public ValueTable table(Summary summary) {
    RunSnapshot run = summary.result();
    Objective objective = summary.objective();
    List<ValueTable.Row> rows = new ArrayList<>();
    summary
        .best()
        .filter(best -> best.stage() != Phase.DERIVATION)
        .ifPresent(
            best ->
                rows.add(
                    best.stage() == Phase.CONTROLLER
                        ? new ValueTable.Row(
                            "best", summary.bestValue(), words.shared() + ", on " + words.sample())
                        : new ValueTable.Row(
                            RunSnapshot.isInterim(best) ? "model so far" : "chosen model",
                            summary.bestValue(),
                            weights(best.stage()))));
    run.compared()
        .best()
        .ifPresent(
            best ->
                rows.add(
                    new ValueTable.Row(
                        run.missesConstraints() ? "closest candidate" : "best candidate",
                        objective.of(best.report()),
                        weights(Phase.DERIVATION))));
    for (ValueTable.Row row : ValueTable.averages(summary, "distinct")) {
      rows.add(
          new ValueTable.Row(
              row.name(),
              row.value(),
              weights(Phase.DERIVATION) + (row.remark().isEmpty() ? "" : ", " + row.remark())));
    }
    return new ValueTable("Validation " + objective.name(), rows, List.of());
  }

  @Override
  public Map<String, List<String>> conclusions(Summary summary) {
    return SupernetWinner.in(summary.result())
        .map(winner -> result(winner, summary.result()))
        .or(
            () ->
                summary
                    .best()
                    .map(
                        best ->
                            "On %s, the architecture has %s. %s"
                                .formatted(
                                    data(best.stage()),
                                    SupernetWinner.list(
                                        SupernetWinner.withObjective(
                                            summary.result(), best.result().numbers())),
                                    RunSnapshot.isInterim(best)
                                        ? unfinished()
                                        : summary.run().complete()
                                            ? "There is no trained model."
                                            : "There is no trained model yet.")))
        .map(sentence -> Map.of("Result", List.of(sentence)))
        .orElse(Map.of());
  }

  @Override
  public String sentence(Summary summary, Trial best) {
    return Presentation.super.sentence(summary, best) + " on " + data(best.stage());
  }

  @Override
  public Map<String, List<String>> nextCommands(Path run) {
    Map<String, List<String>> commands = new LinkedHashMap<>();
    commands.put("see what it learned", List.of("report", run.toString()));
    commands.putAll(Presentation.super.nextCommands(run));
    return commands;
  }

  @Override
  public ReportAdditions report(Run run) throws IOException {
    RunSnapshot finished =
        RunSnapshot.of(
                RunState.FINISHED,
                run.plan(),
                Optional.empty(),
                run.epochs(warning -> {}),
                run.history(warning -> {}))
            .with(FinalsResult.read(run.folder()));
    return new SupernetReport(
        command,
        finished.objectives().main(),
        SupernetWinner.in(finished),
        words,
        finalsTable(finished),
        leadingTables(run.folder()));
  }

  @Override
  public Map<String, String> words() {
    Map<String, String> page = new HashMap<>();
    for (Phase stage :
        List.of(Phase.CONTROLLER, Phase.DERIVATION, Phase.RETRAINING, Phase.FINALS)) {
      page.put("in_" + stage.label(), "on " + data(stage));
    }
    page.put("reward_note", ""); // the controller learns from ranks, so the page shows no reward
    if (caller == Caller.SEARCH_MODEL) {
      page.put("baseline_note", "The baseline model is your design.");
    }
    if (caller == Caller.SHRINK) {
      page.put(
          "choices_note",
          "The decisions width.* are factors. The widths then grow or shrink together until the model fills its bound.");
    }
    page.put(
        "best_weights_note",
        "A model keeps its best weights, so a worse validation leaves its curve flat.");
    page.put("candidates_note", "The final candidates, %s.".formatted(words.shared()));
    page.put("curves_title", "Trials " + words.shared());
    page.put(
        "list_note",
        "mean: of the last epoch's architectures, %1$s. best: of the chosen model, %2$s, or else of the best final candidate, %1$s."
            .formatted(words.shared(), words.trained()));
    page.put(
        "order_note",
        "The search (%s) and the final candidates (%s) are measured %s. Later stages are %s."
                .formatted(words.sample(), words.candidates(), words.shared(), words.training())
            + " Values are comparable only within a stage and an epoch, so later stages and epochs rank first.");
    return page;
  }
}
