package org.actornas.languagemodel;

import static org.actornas.protocol.trial.Objective.PERPLEXITY;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.export.TransformersFiles;
import org.actornas.languagemodel.recipe.RecipeFacts;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.languagemodel.report.LanguageModelReport;
import org.actornas.languagemodel.training.TrainingLength;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Repetition;
import org.actornas.runs.Run;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunFacts;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.Summary;
import org.actornas.runs.ValueTable;
import org.actornas.runs.plan.StrategyName;
import org.actornas.runs.results.Effort;
import org.actornas.text.corpus.Streams;
import org.actornas.text.corpus.TextIndex;
import org.actornas.text.subword.TokenizerFile;
import org.slf4j.Logger;

/** Shows cells that share the weights of a language model, and so have a perplexity and a text. */
final class LanguageModelPresentation extends CellPresentation {

  private static final String UNFINISHED =
      "The training is unfinished. nas generate writes with the model so far";
  private static final String RESUMABLE = UNFINISHED + ", and nas resume continues its training.";

  private static final String GAIN_OF_LOOKUP =
      "With --lookup, a model contains its text, and needs 8 to 16 % fewer bits in our benchmarks.";

  private final RecipeFacts recipe;
  private final boolean hasFinals;
  private final Wording wording;

  /** The words for the validation text. */
  private final String split;

  LanguageModelPresentation(RecipeFacts recipe, boolean hasFinals, int maxScored) {
    super(recipe.cells(), Optional.empty());
    this.wording = recipe.wording(hasFinals);
    this.split =
        maxScored == 0
            ? Wording.WHOLE_SPLIT
            : String.format(Locale.ROOT, "up to about %,d validation tokens", maxScored);
    this.recipe = recipe;
    this.hasFinals = hasFinals;
  }

  private LstmComparison compare(FinalsResult finals) {
    return new LstmComparison(recipe.models(finals));
  }

  private Optional<FinalsTable> models(FinalsResult finals) {
    return recipe.models(finals).table().filter(any -> recipe.searches());
  }

  /** Says what the search has chosen, or what further training has gained. */
  private Optional<String> origin(RunSnapshot run, LstmComparison comparison) {
    return recipe.searches()
        ? comparison.choice()
        : run.candidates()
            .findFirst()
            .filter(any -> !recipe.trainsFromScratch())
            .map(base -> comparison.changeFrom(PERPLEXITY.of(base.result())));
  }

  @Override
  public ReportAdditions report(Run run) throws IOException {
    Optional<FinalsResult> finals = FinalsResult.read(run.folder());
    return new LanguageModelReport(
        recipe.cells(),
        RunFacts.read(run.folder())
            .corpus()
            .orElseThrow(() -> new IOException("run.json has no corpus")),
        run.plan().problem().schedule().candidates().areEstimated(),
        recipe.wording(finals.isPresent()),
        TrainedResult.read(run.folder()),
        finals.map(
            result ->
                new LanguageModelReport.Comparison(
                    compare(result).sentence()
                        + compare(result).contents().map(note -> " " + note.text()).orElse(""),
                    models(result))));
  }

  @Override
  public Optional<FinalsTable> finalsTable(RunSnapshot run) {
    return run.finals().flatMap(this::models);
  }

  @Override
  public Optional<ResultTable> comparison(RunSnapshot run) {
    return run.finals().map(finals -> compare(finals).table());
  }

  @Override
  public Optional<Yardstick> yardstick(CorpusFacts corpus) {
    return Optional.of(new Yardstick(corpus.unit() + " frequencies", corpus.unigramPerplexity()));
  }

  @Override
  public Map<String, String> facts(RunSnapshot run) {
    Map<String, String> facts = new LinkedHashMap<>();
    run.corpus()
        .ifPresent(
            text -> {
              facts.put("text", text.name());
              facts.putAll(text.shown());
            });
    facts.put("recipe", recipe.name().label());
    facts.put("seed", Long.toString(run.plan().seed()));
    facts.putAll(
        recipe.sizeFacts(
            run.corpus()
                .map(text -> recipe.sharedModel(text.vocabulary()).shape().hidden())
                .orElseGet(recipe.sharedSizes().sizing()::roughHidden)));
    return facts;
  }

  @Override
  public Map<String, String> words() {
    Map<String, String> words = new HashMap<>(super.words());
    words.put(
        "interim_note",
        "Interim tests may read only a part of the text, so they can differ from the last test on "
            + CellResult.brief(split)
            + ".");
    words.put("baseline_note", "The baseline model is a plain LSTM.");
    if (recipe.lstm() == LstmSize.SAME_TIME) {
      words.put("paced_note", "It gets as much processor time");
    }
    words.put("in_controller", "on one minibatch");
    words.put("in_finals", "on " + split);
    String scored = "on " + wording.samples().scoredOn(split);
    words.put("in_derivation", scored);
    words.put(
        "list_note",
        "mean ppl: the mean perplexity of the last epoch's trials. best ppl: the validation perplexity of the chosen model, or else of the best one so far.");
    words.put(
        "curves_note",
        "Perplexity of the trials of each epoch, each on one minibatch. Lower is better.");
    words.put("mean_note", "Each trial reads one minibatch. Lower is better.");
    words.put(
        "best_note",
        "The best trial may have had an easy minibatch, so compare the trend, not single points.");
    words.put("reward_note", "About 80 divided by the perplexity.");
    words.put(
        "order_note",
        "The search scores each %s on one minibatch, and the final candidates %s."
                .formatted(noun(), scored)
            + " Perplexities are comparable only within a stage and an epoch, so later stages and epochs rank first."
            + wording.training().finalistsNote());
    return words;
  }

  @Override
  public Map<String, String> mainFacts(RunSnapshot run) {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("recipe", recipe.name().label() + ": " + recipe.description());
    run.corpus()
        .ifPresent(
            text ->
                facts.put(
                    "text",
                    "%s, %s, %s frequencies alone reach %s"
                        .formatted(
                            text.name(),
                            text.vocabularyText(),
                            text.unit(),
                            PERPLEXITY.text(text.unigramPerplexity()))));
    return facts;
  }

  @Override
  public Optional<Function<Architecture, String>> notation() {
    return Optional.of(architecture -> recipe.cells().cell(architecture).toString());
  }

  @Override
  public String training() {
    return "training " + wording.training().origin();
  }

  @Override
  public Optional<String> measuredOn(Trial trial) {
    return Optional.of(CellResult.measuredOn(trial, wording, split));
  }

  @Override
  public List<Diagnostic> notes(RunSnapshot run, List<Diagnostic> general) {
    List<Diagnostic> notes = new ArrayList<>();
    Optional<LstmComparison> comparison = run.finals().map(this::compare);
    comparison
        .flatMap(both -> origin(run, both))
        .ifPresent(choice -> notes.add(Diagnostic.note("chosen", choice)));
    comparison
        .flatMap(LstmComparison::contents)
        .or(() -> run.leader().filter(this::hasLookup).map(any -> TextIndex.note()))
        .or(() -> comparison.flatMap(any -> gainOfLookup()))
        .ifPresent(notes::add);
    comparison
        .map(both -> both.note(run.yardstick().map(Yardstick::value).orElse(Double.NaN)))
        .or(() -> missingWinner(run))
        .ifPresent(notes::add);
    run.corpus()
        .flatMap(text -> new CellResult(recipe, run.best(), text, wording, split).note())
        .ifPresent(notes::add);
    run.corpus()
        .flatMap(CorpusFacts::repetition)
        .flatMap(Repetition::warning)
        .map(cause -> RunDiagnostics.warning("text-repeats", cause))
        .ifPresent(notes::add);
    run.corpus()
        .flatMap(CorpusFacts::repetition)
        .filter(repeated -> repeated.warning().isEmpty() && comparison.isPresent())
        .ifPresent(repeated -> notes.add(Diagnostic.note("text-repeats", repeated.sentence())));
    hardlyTrained(run)
        .filter(any -> recipe.searches() || recipe.trainsFromScratch())
        .ifPresent(notes::add);
    notes.addAll(super.notes(run, general));
    if (!notes.isEmpty() && recipe.searches() && run.plan().strategy() != StrategyName.RANDOM) {
      notes.add(
          Diagnostic.note(
              "compare-with-random",
              "Only a comparison with random search shows whether the strategy finds better %ss. Run nas study."
                  .formatted(noun())));
    }
    return notes;
  }

  private Optional<Diagnostic> gainOfLookup() {
    return Optional.of(Diagnostic.note("lookup-offered", GAIN_OF_LOOKUP))
        .filter(any -> recipe.lacksLookup());
  }

  private boolean hasLookup(Trial trial) {
    return recipe.cells().cell(trial.architecture()).parts().hasLookup();
  }

  private Optional<Diagnostic> hardlyTrained(RunSnapshot run) {
    TrainingSettings.Sizes sizes = recipe.training().sizes();
    return run.finals()
        .map(FinalsResult::minibatches)
        .flatMap(
            done ->
                run.corpus()
                    .map(
                        text ->
                            new TrainingLength(
                                done,
                                (double) done
                                    / Streams.minibatchCount(
                                        text.trainTokens(), sizes.batch(), sizes.steps()))))
        .flatMap(
            length ->
                length
                    .doubt()
                    .map(
                        doubt ->
                            doubt
                                + (length.lacksText()
                                    ? " Give it more text, or raise from-scratch.epochs."
                                    : " Give it more --time.")))
        .map(text -> Diagnostic.warning("hardly-trained", text));
  }

  @Override
  public boolean offersUnfinishedModel() {
    return true;
  }

  @Override
  public Map<String, List<String>> commandsOfUnfinished(String run) {
    return Map.of("let the model write", List.of("generate", run));
  }

  private Optional<Diagnostic> missingWinner(RunSnapshot run) {
    if (run.leader().isPresent()) {
      boolean goesOn = run.state() == RunState.RUNNING || run.state() == RunState.QUEUED;
      return Optional.of(
          Diagnostic.note("training-unfinished", goesOn ? UNFINISHED + "." : RESUMABLE));
    }
    if (run.best().filter(run.objectives()::isWinner).isPresent()) {
      return Optional.of(
              Diagnostic.note(
                  "model-moved",
                  "best/ no longer has the chosen model. Look for it in the folders best-of-finals-N/."))
          .filter(note -> run.state() == RunState.FINISHED);
    }
    if (!hasFinals || run.corpus().isEmpty()) {
      return Optional.empty();
    }
    if (run.work().finals().isEmpty()) {
      return Optional.of(
          RunDiagnostics.warning(
              "model-missing",
              "There is no trained model, because the text is too short for from-scratch.batch-size or from-scratch.score-streams."));
    }
    if (run.best().filter(best -> run.objectives().violation(best.result()) > 0).isPresent()) {
      return Optional.of(
              RunDiagnostics.warning(
                  "model-missing",
                  "There is no trained model, because no candidate meets the constraints. nas train trains the closest one."))
          .filter(note -> run.state() == RunState.FINISHED);
    }
    return run.state() == RunState.FINISHED
        ? Optional.of(
            RunDiagnostics.warning(
                "model-missing",
                "There is no trained model. Its training has diverged, unless the log names another failure. "
                    + Remedy.DIVERGED_TRAINING.sentence()))
        : Optional.empty();
  }

  @Override
  public Map<String, List<String>> conclusions(Summary summary) {
    Map<String, List<String>> paragraphs = new LinkedHashMap<>();
    summary
        .result()
        .finals()
        .ifPresent(
            finals -> {
              LstmComparison comparison = compare(finals);
              paragraphs.put(
                  "Result",
                  Stream.of(
                          origin(summary.result(), comparison),
                          Optional.of(comparison.sentence()),
                          summary
                              .result()
                              .corpus()
                              .flatMap(CorpusFacts::repetition)
                              .filter(repeated -> repeated.warning().isEmpty())
                              .map(Repetition::sentence),
                          comparison.contents().or(this::gainOfLookup).map(Diagnostic::text))
                      .flatMap(Optional::stream)
                      .toList());
            });
    summary.result().leader().ifPresent(any -> paragraphs.put("Result", List.of(RESUMABLE)));

    return paragraphs;
  }

  @Override
  public List<String> sample(Path run) {
    try {
      return Files.readAllLines(RunFile.SAMPLES.in(run));
    } catch (IOException e) {
      return List.of(); // the result does not depend on them
    }
  }

  @Override
  public Map<String, Long> amounts(Effort effort) {
    long trained = effort.minibatches() * recipe.sharedSizes().tokens();
    return Map.of(CellResult.TOKENS, trained + effort.evaluatedTokens());
  }

  @Override
  public ValueTable table(Summary summary) {
    return CellResult.of(recipe, split, summary).table(summary);
  }

  @Override
  public Optional<Record> json(Summary summary) {
    return Optional.of(CellResult.of(recipe, split, summary).json(summary));
  }

  @Override
  public String sentence(Summary summary, Trial best) {
    String result = CellResult.of(recipe, split, summary).sentence(best);
    return result
        + summary
            .result()
            .finals()
            .map(finals -> compare(finals).sentence())
            .or(() -> summary.result().leader().map(any -> RESUMABLE))
            .map(more -> (result.endsWith(".") ? " " : ". ") + more)
            .orElse(summary.run().complete() ? "" : "; there is no trained model yet");
  }

  @Override
  public void warn(Summary summary, Logger log) {
    CellResult.of(recipe, split, summary).warn(log);
  }

  @Override
  public Map<String, List<String>> nextCommands(Path run) {
    Map<String, List<String>> commands = new LinkedHashMap<>();
    boolean isTrained = Files.exists(RunFile.TRAINING_RESULT.in(run));
    if (isTrained) {
      commands.put("let the model write", generate(run, run));
      commands.put("try it in a browser", List.of("serve", run.toString()));
    }
    Path lstm = RunFile.YARDSTICK.in(run);
    if (Files.isDirectory(lstm) && lstmWins(run)) {
      commands.put("let the LSTM write", generate(run, lstm));
    }
    commands.put(
        isTrained ? "train it further" : "train the best " + noun(),
        List.of("train", run.toString()));
    commands.put("see what it learned", List.of("report", run.toString()));
    return commands;
  }

  /** A model of raw text writes passages, and any other one sentences. */
  private List<String> generate(Path run, Path model) {
    // One example of a conversation in a manual is enough for the template, so the sample decides.
    if (TransformersFiles.hasChatTemplate(RunFile.BEST.in(run))
        && sample(run).stream().anyMatch(line -> line.startsWith("User: "))) {
      return List.of("generate", model.toString(), "--message", "Hello");
    }
    return Files.exists(RunFile.BEST.in(run).resolve(TokenizerFile.NAME))
        ? List.of("generate", model.toString(), "--tokens", "300")
        : List.of("generate", model.toString());
  }

  private boolean lstmWins(Path run) {
    try {
      return FinalsResult.read(run).map(this::compare).filter(LstmComparison::lstmWins).isPresent();
    } catch (IOException e) {
      return false; // nas show says what is wrong with the file
    }
  }
}
