package org.actornas.recurrent;

import static org.actornas.protocol.trial.Objective.PERPLEXITY;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.controller.search.Effort;
import org.actornas.controller.strategy.StrategyName;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.recurrent.report.LanguageModelReport;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.Note;
import org.actornas.runs.Run;
import org.actornas.runs.RunFacts;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.Summary;
import org.actornas.runs.ValueTable;
import org.slf4j.Logger;

/** Shows cells that share the weights of a language model, and so have a perplexity and a text. */
final class LanguageModelPresentation extends CellPresentation {
  private final LanguageModelSettings model;

  LanguageModelPresentation(LanguageModelSettings model) {
    super(model.cells(), Optional.empty());
    this.model = model;
  }

  @Override
  public ReportAdditions report(Run run) throws IOException {
    return new LanguageModelReport(
        model.cells().nodes(),
        model.cells().output(),
        RunFacts.read(run.folder())
            .corpus()
            .orElseThrow(() -> new IOException("run.json has no corpus")),
        run.plan().problem().schedule().candidates().areEstimated(),
        TrainedResult.read(run.folder()));
  }

  @Override
  public Optional<Yardstick> yardstick(CorpusFacts corpus) {
    return Optional.of(new Yardstick("word frequencies", corpus.unigramPerplexity()));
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
    facts.put("seed", Long.toString(run.plan().seed()));
    facts.put("hidden size", Integer.toString(model.hidden()));
    facts.put("cell nodes", Integer.toString(model.cells().nodes()));
    return facts;
  }

  @Override
  public Map<String, String> words() {
    Map<String, String> words = new HashMap<>(super.words());
    words.put("best", "best ppl on the whole split");
    words.put("in_controller", " on one minibatch");
    words.put("in_derivation", " on the whole validation split");
    words.put(
        "list_note",
        "mean ppl: mean perplexity of the last epoch's cells, each on one minibatch. best ppl: the"
            + " best candidate on the whole validation split.");
    words.put(
        "curves_note",
        "Perplexity of the cells of each epoch, each on one minibatch. Lower is better.");
    words.put("mean_note", "Each cell was evaluated on one minibatch. Lower is better.");
    words.put(
        "best_note",
        "The best cell may have had an easy minibatch, so compare the trend, not single points.");
    words.put("reward_note", "About 80 divided by the perplexity.");
    words.put(
        "order_note",
        "Cells of the stage controller were evaluated on one minibatch each, candidates of the stage"
            + " derivation on the whole validation split, and those of the stage retraining after"
            + " training from scratch. Perplexities are comparable only within a stage and an epoch,"
            + " so the final candidates rank first, and then the cells of each epoch, the latest"
            + " first.");
    return words;
  }

  @Override
  public Map<String, String> mainFacts(RunSnapshot run) {
    return run.corpus()
        .map(
            text ->
                Map.of(
                    "text",
                    "%s, %s, word frequencies alone reach %s"
                        .formatted(
                            text.name(),
                            text.vocabularyText(),
                            PERPLEXITY.text(text.unigramPerplexity()))))
        .orElse(Map.of());
  }

  @Override
  public Optional<Function<Architecture, String>> notation() {
    return Optional.of(Architecture::text);
  }

  @Override
  public Optional<String> measuredOn(Trial trial) {
    return Optional.of(CellResult.measuredOn(trial));
  }

  @Override
  public List<Note> notes(RunSnapshot run, List<Note> general) {
    List<Note> notes = new ArrayList<>();
    run.corpus().flatMap(text -> new CellResult(run.best(), text).note()).ifPresent(notes::add);
    notes.addAll(super.notes(run, general));
    if (!notes.isEmpty() && run.plan().strategy() != StrategyName.RANDOM) {
      notes.add(
          new Note(
              "info",
              "Only a comparison with random search shows whether the controller finds better cells. Run nas study."));
    }
    return notes;
  }

  @Override
  public Map<String, Long> amounts(Effort effort) {
    long trained = effort.minibatches() * model.batch() * model.bpttSteps();
    return Map.of(CellResult.TOKENS, trained + effort.evaluatedTokens());
  }

  @Override
  public ValueTable table(Summary summary) {
    return CellResult.of(summary).table(summary);
  }

  @Override
  public Optional<Record> json(Summary summary) {
    return Optional.of(CellResult.of(summary).json(summary));
  }

  @Override
  public String sentence(Summary summary, Trial best) {
    return CellResult.of(summary).sentence(best);
  }

  @Override
  public void warn(Summary summary, Logger log) {
    CellResult.of(summary).warn(log);
  }

  @Override
  public Map<String, List<String>> nextCommands(Path run) {
    Map<String, List<String>> commands = new LinkedHashMap<>();
    commands.put("train the best cell", List.of("train", "--run", run.toString()));
    commands.put("see what it learned", List.of("report", run.toString()));
    return commands;
  }
}
