package org.actornas.languagemodel;

import static org.actornas.protocol.trial.Objective.PERPLEXITY;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.languagemodel.recipe.ModelNumbers;
import org.actornas.languagemodel.recipe.RecipeFacts;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.languagemodel.training.BitsPerByte;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Work;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Presentation;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.Summary;
import org.actornas.runs.ValueTable;
import org.actornas.text.corpus.Quality;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Judges the best cell of a search by its text, and puts the result into words and JSON.
 *
 * @param split the words for the validation text
 */
record CellResult(
    RecipeFacts recipe, Optional<Trial> best, CorpusFacts text, Wording wording, String split) {
  static final String TOKENS = "tokens";
  private static final String FROM_SCRATCH = "from scratch";

  /** The keys of {@code nas run --json}. */
  private record Perplexities(
      @Nullable String bestCell,
      double bestValidPerplexity,
      String bestMeasuredOn,
      int samples,
      int samplesPlanned,
      double meanValidPerplexity,
      double minValidPerplexity,
      double maxValidPerplexity,
      double unigramValidPerplexity,
      long tokens,
      int samplesDistinct,
      int samplesInfinite,
      @Nullable String bestQuality,
      UnknownWords unknownWords,
      double medianValidPerplexity,
      @Nullable FinalsResult finals) {}

  static CellResult of(RecipeFacts recipe, String split, Summary summary) {
    CorpusFacts text = summary.result().corpus().orElseThrow();
    return new CellResult(
        recipe,
        summary.best(),
        text,
        recipe.wording(summary.result().work().finals().isPresent()),
        split);
  }

  static String measuredOn(Trial trial, Wording wording, String split) {
    if (RunSnapshot.isInterim(trial)) {
      return "an interim test";
    }
    if (trial.stage() == Phase.DERIVATION) {
      return wording.samples().scoredOn(split);
    }
    return isOnMinibatch(trial) ? "one minibatch" : split;
  }

  /** Shortens the words for the validation text, for a place with little room. */
  static String brief(String split) {
    return split.replace("validation ", "");
  }

  /** A score on a single minibatch may be optimistic. */
  private static boolean isOnMinibatch(Trial trial) {
    return trial.stage() == Phase.CONTROLLER;
  }

  private String notation(Trial cell) {
    return recipe.cells().cell(cell.architecture()).toString();
  }

  private double perplexity() {
    return best.map(cell -> PERPLEXITY.of(cell.result())).orElse(Double.NaN);
  }

  private Optional<Quality> quality() {
    return best.map(cell -> Quality.of(perplexity(), text.unigramPerplexity(), text.vocabulary()));
  }

  /** A poor value in the middle of a training is no reason to change any setting. */
  private Optional<Quality> verdict() {
    return quality().filter(any -> best.filter(RunSnapshot::isInterim).isEmpty());
  }

  private Optional<String> doubt() {
    String value = PERPLEXITY.text(perplexity());
    if (isTrained() && verdict().equals(Optional.of(Quality.WORSE_THAN_FREQUENCIES))) {
      return Optional.of(
          "the chosen model (perplexity %s) is worse than %s frequencies alone, so it has learned too little. Give it more time or more text."
              .formatted(value, text.unit()));
    }
    return verdict().flatMap(quality -> quality.doubt("the " + subject(), value, text.unit()));
  }

  private boolean isTrained() {
    return best.filter(trial -> trial.stage() == Phase.FINALS).isPresent();
  }

  private String noun() {
    return CellPresentation.noun(recipe.cells());
  }

  private String subject() {
    return best.map(trial -> Presentation.subject(trial, noun())).orElse("best " + noun());
  }

  Optional<Diagnostic> note() {
    String good =
        "The %s has a validation perplexity of %s. %s frequencies alone reach %s."
            .formatted(
                subject(),
                PERPLEXITY.text(perplexity()),
                SearchTerms.capitalized(text.unit()),
                PERPLEXITY.text(text.unigramPerplexity()));
    return best.map(
        cell ->
            doubt()
                .map(cause -> RunDiagnostics.warning("result-poor", cause))
                .orElse(
                    new Diagnostic(
                        RunSnapshot.isInterim(cell)
                            ? Diagnostic.Severity.NOTE
                            : Diagnostic.Severity.SUCCESS,
                        "frequencies",
                        good)));
  }

  String sentence(Trial cell) {
    return "the %s is %s, with perplexity %s on %s%s"
        .formatted(
            subject(),
            notation(cell),
            PERPLEXITY.text(perplexity()),
            measuredOn(cell, wording, split),
            doubt().map(doubt -> "; " + doubt).orElse(""));
  }

  void warn(Logger log) {
    verdict()
        .flatMap(Quality::remedy)
        .ifPresent(
            remedy ->
                LogEvent.RESULT_POOR.log(
                    log, perplexity(), text.unigramPerplexity(), text.vocabulary(), remedy.text()));
  }

  ValueTable table(Summary summary) {
    boolean isEarly = best.filter(CellResult::isOnMinibatch).isPresent();
    boolean isUnfinished = summary.result().leader().isPresent();
    List<ValueTable.Row> rows = new ArrayList<>();
    Optional<LstmComparison> finals =
        summary.result().finals().map(recipe::models).map(LstmComparison::new);
    if (finals.isPresent()) {
      String winner =
          withBits(wording.training().label(), finals.get().cell(ModelNumbers.VALID_BITS));
      rows.add(
          finals
              .get()
              .runnerUp()
              .map(value -> new ValueTable.Row("searched model", value, FROM_SCRATCH))
              .orElse(new ValueTable.Row(subject(), perplexity(), winner)));
      if (recipe.lstm() != LstmSize.NONE) {
        rows.add(
            new ValueTable.Row(
                "baseline model",
                finals.get().lstm(PERPLEXITY.name()),
                withBits(FROM_SCRATCH, finals.get().lstm(ModelNumbers.VALID_BITS))));
      }
      rows.add(beforeTraining(summary));
    } else if (isUnfinished) {
      rows.add(new ValueTable.Row(subject(), perplexity(), "unfinished"));
      rows.add(beforeTraining(summary));
    } else {
      rows.add(new ValueTable.Row(subject(), perplexity(), isEarly ? "on one minibatch" : ""));
    }
    if (recipe.searches()) {
      rows.addAll(ValueTable.averages(summary, "distinct"));
    }
    rows.add(
        new ValueTable.Row(
            text.rawText().isEmpty() ? "word frequencies only" : "subword frequencies",
            text.unigramPerplexity(),
            isEarly ? "on " + brief(split) : ""));
    if (isUnfinished) {
      return new ValueTable(
          "Perplexity",
          rows,
          List.of(
              "The model's value is from an interim test. The final candidates were scored on %s."
                  .formatted(wording.samples().scoredOn(split))));
    }
    Optional<String> note = wording.samples().summaryNote();
    if (note.isPresent()) {
      return new ValueTable("Validation perplexity", rows, List.of(note.get()));
    }
    boolean isEstimated =
        summary.result().problem().schedule().candidates().areEstimated()
            && summary.samples().distinct() > Work.Score.FINALISTS;
    return new ValueTable(
        isEarly ? "Validation perplexity" : "Perplexity of " + split,
        rows,
        isEstimated
            ? List.of("Candidates that could not win have estimated perplexities.")
            : List.of());
  }

  private static String withBits(String training, double bits) {
    return training + (Double.isNaN(bits) ? "" : ", " + BitsPerByte.text(bits) + " bits per byte");
  }

  Record json(Summary summary) {
    Summary.Samples samples = summary.samples();
    return new Perplexities(
        best.map(this::notation).orElse(null),
        perplexity(),
        best.map(
                cell ->
                    isOnMinibatch(cell)
                        ? "minibatch"
                        : RunSnapshot.isInterim(cell) ? "interim" : "whole-split")
            .orElse("none"),
        samples.scored(),
        samples.planned(),
        samples.values().mean(),
        samples.values().min(),
        samples.values().max(),
        text.unigramPerplexity(),
        summary.cost().amounts().getOrDefault(TOKENS, 0L),
        samples.distinct(),
        samples.failed(),
        quality().map(Quality::label).orElse(null),
        text.unknownWords(),
        samples.values().median(),
        summary.result().finals().orElse(null));
  }

  private ValueTable.Row beforeTraining(Summary summary) {
    double best = summary.samples().values().min();
    if (recipe.trainsFromScratch()) {
      return new ValueTable.Row("guessing", best, "before this training");
    }
    return recipe.searches()
        ? new ValueTable.Row("best candidate", best, "shared weights")
        : new ValueTable.Row("base model", best, "before this training");
  }
}
