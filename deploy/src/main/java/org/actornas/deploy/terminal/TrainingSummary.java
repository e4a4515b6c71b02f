package org.actornas.deploy.terminal;

import static org.actornas.protocol.trial.Objective.PERPLEXITY;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.languagemodel.training.BitsPerByte;
import org.actornas.languagemodel.training.EndReason;
import org.actornas.languagemodel.training.TrainingLength;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.runs.Repetition;
import org.actornas.text.corpus.Quality;
import org.actornas.text.corpus.TextIndex;

/**
 * The result of a training run, as text.
 *
 * @param run the folder of the run
 */
public record TrainingSummary(RecurrentCell cell, TrainingResult result, Path run, Origin origin) {
  /** The weights at which a training began. */
  public record Origin(String heading, boolean isFineTuned, boolean repeatsFiles) {
    /** Another model. Its text may have shared a file with this one. */
    public static Origin ofModel(boolean repeatsFiles) {
      return new Origin("trained model", true, repeatsFiles);
    }

    /** A search, or random weights. */
    public static Origin of(Wording wording) {
      return new Origin(wording.training().heading(), false, false);
    }
  }

  public static final String REPEATS_FILES =
      "The first model has trained on a part of this text, which may now be in the validation and test splits. So the scores are too good.";

  public List<String> lines(TerminalProbe probe) {
    return Stream.concat(
            numbers(probe).stream(),
            probe.wrapped(diagnostics().stream().map(Diagnostic::line).toList()).stream())
        .toList();
  }

  public List<String> numbers(TerminalProbe probe) {
    String heading = "%-23s".formatted(origin.heading());
    List<String> lines = new ArrayList<>(probe.wrapped(List.of(heading + cell)));
    lines.add(
        number("validation", PERPLEXITY.text(result.validPerplexity()))
            + result
                .bits()
                .map(bits -> "   %s bits per byte".formatted(BitsPerByte.text(bits.valid())))
                .orElse(""));
    lines.add(
        number("test", PERPLEXITY.text(result.testPerplexity()))
            + result
                .bits()
                .map(
                    bits ->
                        "   %s bits per byte, gzip %s"
                            .formatted(
                                BitsPerByte.text(bits.test()), BitsPerByte.text(bits.gzip())))
                .orElse(""));
    result
        .repetition()
        .ifPresent(
            repeated ->
                lines.add(
                    number("repeated", repeated.percent())
                        + "   of the test split is in the training split"));
    lines.add(number("epochs", Integer.toString(result.epochs())) + ended());
    lines.add("  files                " + RunFile.BEST.in(run));

    return lines;
  }

  private static String number(String name, String value) {
    return String.format(Locale.ROOT, "  %-21s%10s", name, value);
  }

  /** Names the limit that ended a training before the end of its last epoch. */
  private String ended() {
    if (result.ended().equals(EndReason.MAX_EPOCHS.label())) {
      return "";
    }
    return result.ended().equals(EndReason.NO_GAIN.label())
        ? ", because the last ones (from-scratch.patience) were no better"
        : "; the last one may be incomplete";
  }

  public List<Diagnostic> diagnostics() {
    return Stream.of(
            Optional.of(TextIndex.note()).filter(any -> cell.parts().hasLookup()),
            quality()
                .map(text -> Diagnostic.warning("result-poor", text))
                .or(() -> shortness().map(text -> Diagnostic.warning("hardly-trained", text))),
            Optional.of(Diagnostic.warning("text-seen", REPEATS_FILES))
                .filter(any -> origin.repeatsFiles()),
            result
                .repetition()
                .flatMap(Repetition::warning)
                .map(text -> Diagnostic.warning("text-repeats", text)),
            Optional.ofNullable(result.unknownWords())
                .flatMap(UnknownWords::warning)
                .map(text -> Diagnostic.warning("words-unknown", text)))
        .flatMap(Optional::stream)
        .toList();
  }

  /** A model that began at trained weights has had more than its own training. */
  private Optional<String> shortness() {
    return result
        .length()
        .filter(any -> !origin.isFineTuned())
        .flatMap(TrainingLength::doubt)
        .map(doubt -> doubt + " " + Remedy.SHORT_TRAINING.sentence());
  }

  private Optional<String> quality() {
    if (result.quality().equals(Quality.WORSE_THAN_FREQUENCIES.label())) {
      return Optional.of(
          "%s frequencies alone reach a perplexity of %s, so the model has learned too little. %s"
              .formatted(
                  result.bits().isPresent() ? "Subword" : "Word",
                  PERPLEXITY.text(result.unigramValidPerplexity()),
                  Remedy.SHORT_TRAINING.sentence()));
    }
    if (result.quality().equals(Quality.GUESSING.label())) {
      return Optional.of(
          "The model is no better than guessing, so the training diverged or was too short. %s Or %s."
              .formatted(Remedy.DIVERGED_TRAINING.sentence(), Remedy.SHORT_TRAINING.text()));
    }
    return Optional.empty();
  }
}
