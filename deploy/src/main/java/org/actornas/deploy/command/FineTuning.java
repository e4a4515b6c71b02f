package org.actornas.deploy.command;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.fit.OpenKeys;
import org.actornas.languagemodel.fit.TextRules;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.SgdMethod;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.work.DataParallel;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.TextFiles;
import org.actornas.search.config.BaseKeys;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.text.FailureText;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.Reading;
import org.actornas.text.corpus.SeenLines;
import org.actornas.text.corpus.Split;

/**
 * A training that goes on from the model of a run with the same text or another one.
 *
 * @param cell the model, without its lookup unless the user wants this text in it
 * @param corpus the other text, in the tokens of the model
 * @param seen its files that the first text has had too, if they are scored
 */
record FineTuning(
    ArchitectureJson cell, BaseModel base, ResolvedConfig config, Corpus corpus, TextFiles seen) {
  private static final String SEEN_LINES = "nas.facts.seen-lines";
  private static final String TRAINING = OpenKeys.TRAINING;

  /** The factor on the learning rate. At its first rate, a model overfits a short text at once. */
  private static final float SLOWER = 0.3f;

  static BaseModel modelOf(Path run) throws CommandException {
    try {
      return BaseModel.read(RunFile.BEST.in(run), GivenRun.settings(run).corpus().reading());
    } catch (IOException e) {
      throw unreadable(run, e);
    }
  }

  /**
   * Checks that the model of a run can go on with these settings, and completes them. Writes
   * nothing.
   */
  static FineTuning of(Path run, ResolvedConfig wanted, ArchitectureJson cell, LookupSetting lookup)
      throws CommandException, SearchFailedException {
    BaseModel base = modelOf(run);
    requireTokens(run, base.lexicon().reading(), wanted);
    ResolvedConfig config =
        withChoices(
            BaseKeys.without(wanted),
            TrainingRun.settings(run, wanted.settings())
                .slowed(
                    BaseModel.isIn(run) || wanted.settings().corpus().base().isPresent()
                        ? 1
                        : SLOWER));
    config = config.with("nas.facts.ignores-tracked-files", false);
    boolean hasText = hasText(run, config, base);
    if (!hasText) {
      config = forOtherText(run, config, base);
    }
    Corpus corpus = config.settings().corpus().load(Optional.of(base.lexicon()));
    TrainingSettings training = config.settings().training();
    CellShape shape = training.shape(cell.architecture(), cell.nodeForm(), corpus);
    try {
      base.weights().requireShape(shape);
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "the model of %s has other sizes than these settings give: %s. Give the sizes with which it was trained, and no other --parameters. For other sizes, give --architecture %s in place of the run"
              .formatted(run, e.getMessage(), run),
          e);
    }
    int shortest = Math.min(corpus.tokens(Split.VALID).length, corpus.tokens(Split.TEST).length);
    config =
        unlessGiven(
            config,
            TRAINING + "score-streams",
            TextRules.scoreStreams(shortest, training.testStreams()));
    TextFiles seen = hasText || isDistinct(config) ? TextFiles.NONE : seen(run, base, corpus);
    FineTuning whole = new FineTuning(cell, base, withMinibatch(config, corpus), corpus, seen);
    RecurrentCell kept = lookup.applyTo(cell.architecture(), hasText);
    return kept.equals(cell.architecture()) ? whole : whole.reducedTo(kept, shape.sizes());
  }

  /** Whether the settings give the text of the run, with the same splits. */
  private static boolean hasText(Path run, ResolvedConfig config, BaseModel base)
      throws SearchFailedException {
    return textOf(run, config.settings().corpus(), base).isPresent();
  }

  /** Reads a text if it is that of the run. */
  private static Optional<Corpus> textOf(Path run, ConfiguredCorpus text, BaseModel base)
      throws SearchFailedException {
    Optional<String> hash = TrainingRun.textHash(run);
    try {
      return Optional.of(text.load(Optional.of(base.lexicon())))
          .filter(corpus -> hash.equals(Optional.of(corpus.hash())));
    } catch (SearchFailedException e) {
      return Optional.empty(); // it is gone, or has a format that the run's own rules lack
    }
  }

  private static boolean isDistinct(ResolvedConfig config) {
    return config.settings().corpus().reading().splits() == Reading.Splits.DISTINCT;
  }

  /** Reads the text by today's rules, and scores none of it on which the model has trained. */
  private static ResolvedConfig forOtherText(Path run, ResolvedConfig wanted, BaseModel base)
      throws CommandException, SearchFailedException {
    ResolvedConfig config = wanted.with(SEEN_LINES, "");
    config = unlessGiven(config, "nas.facts.text-rules", Reading.Formats.STRICT.label());
    config = unlessGiven(config, "nas.corpus.splits", Reading.Splits.DISTINCT.label());
    if (!isDistinct(config)) {
      return config;
    }
    ConfiguredCorpus text = config.settings().corpus();
    Corpus whole =
        new ConfiguredCorpus(text.path(), text.reading(), 0).load(Optional.of(base.lexicon()));
    Optional<Corpus> first = textOf(run, GivenRun.settings(run).corpus(), base);
    if (first.isEmpty() && !seen(run, base, whole).files().isEmpty()) {
      throw new CommandException(
          ExitCode.CORPUS,
          "the model of %s has trained on a part of %s. Its first text has changed or moved, so that part cannot be kept out of the test. Name only the new text, or accept scores that are too good with --set corpus.splits=spread"
              .formatted(run, text.path()));
    }
    try {
      return config.with(
          SEEN_LINES, first.map(one -> SeenLines.of(one, whole)).orElse(SeenLines.NONE).bits());
    } catch (CorpusException e) {
      throw new CommandException(ExitCode.CORPUS, e);
    }
  }

  /** Keeps all other weights. The widths are fixed, because a bound would now allow larger ones. */
  private FineTuning reducedTo(RecurrentCell model, WeightsShape sizes) {
    ArchitectureJson smaller = new ArchitectureJson(model, cell.nodeForm());
    ResolvedConfig fixed =
        config
            .with(LookupSetting.KEY, false)
            .with(TRAINING + "hidden-size", sizes.hidden())
            .with(TRAINING + "embedding-size", sizes.embedding());
    WeightSet kept =
        fixed
            .settings()
            .training()
            .shape(smaller.architecture(), smaller.nodeForm(), corpus)
            .collect(one -> base.weights().get(one.name()).values());
    return new FineTuning(smaller, new BaseModel(base.lexicon(), kept), fixed, corpus, seen);
  }

  /** A short text cannot fill the large minibatch that a search has chosen for GPUs. */
  private static ResolvedConfig withMinibatch(ResolvedConfig config, Corpus corpus) {
    if (config.settings().recipe().device() != CostModel.GPU
        || config.isGiven(TRAINING + "batch-size")) {
      return config;
    }
    TrainingSettings training = config.settings().training();
    int before = training.sizes().batch();
    int batch = TextRules.streams(corpus.tokens(Split.TRAIN).length, before);
    ResolvedConfig smaller = config.with(TRAINING + "batch-size", batch);
    return withChoices(
        smaller, training.slowed((float) (1 / DataParallel.rateFactor(before / batch))));
  }

  /**
   * Finds the files that a run has had too. All count if much of the test split is in the run's
   * text.
   */
  private static TextFiles seen(Path run, BaseModel base, Corpus corpus)
      throws CommandException, SearchFailedException {

    ConfiguredCorpus first = GivenRun.settings(run).corpus();
    boolean isSamePlace = Path.of(first.path()).equals(corpus.files().text());
    try {
      return !isSamePlace && repeats(corpus, first, base)
          ? corpus.files()
          : corpus.files().sharedWith(run, isSamePlace);
    } catch (IOException e) {
      throw unreadable(run, e);
    }
  }

  private static boolean repeats(Corpus corpus, ConfiguredCorpus first, BaseModel base) {
    try {
      return corpus.repetitionOf(first.load(Optional.of(base.lexicon()))).warning().isPresent();
    } catch (SearchFailedException e) {
      return false; // the model needs its first text no more
    }
  }

  boolean repeatsFiles() {
    return !seen.files().isEmpty();
  }

  /** Puts the first model into the new run. */
  void write(Path run) throws IOException {
    base.write(run);
    seen.write(RunFile.BASE.in(run), FileChanges.unfenced());
  }

  private static void requireTokens(Path run, Reading model, ResolvedConfig wanted)
      throws CommandException {
    if (model.tokens() != wanted.settings().corpus().reading().tokens()) {
      throw new CommandException(
          ExitCode.CORPUS,
          "the model of %s reads %s, so name the other text with %s, and do not set corpus.tokens"
              .formatted(run, model.tokens().label(), model.isRaw() ? "--text" : "--data"));
    }
    String size = "nas.corpus.vocabulary.max-size";
    if (wanted.source(size).startsWith("--")
        && wanted.settings().corpus().maxVocabulary()
            != GivenRun.settings(run).corpus().maxVocabulary()) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "the model of %s keeps its vocabulary, but %s asks for another one. For that, give --architecture %s in place of the run"
              .formatted(run, wanted.source(size), run));
    }
  }

  /** Writes the values that differ from those of the first run's configuration into the keys. */
  static ResolvedConfig withChoices(ResolvedConfig wanted, TrainingSettings chosen) {
    ResolvedConfig config = wanted;
    if (!chosen.sizing().equals(wanted.settings().training().sizing())) {
      config = config.with(TRAINING + "embedding-size", chosen.sizing().embedding());
    }
    Dropouts rates = chosen.regularization().dropouts();
    for (Map.Entry<String, Float> key :
        Map.of(
                chosen.method() instanceof SgdMethod
                    ? "learning-rate.initial"
                    : "adamw.learning-rate",
                chosen.descent().learningRate(),
                "dropout.embedding",
                rates.embedding(),
                "dropout.input",
                rates.input(),
                "dropout.state",
                rates.state(),
                "dropout.output",
                rates.output())
            .entrySet()) {
      config =
          unlessGiven(
              config,
              TRAINING + key.getKey(),
              new BigDecimal(key.getValue()).round(new MathContext(4)).doubleValue());
    }
    return config;
  }

  private static ResolvedConfig unlessGiven(ResolvedConfig config, String key, Object value) {
    return config.isGiven(key) ? config : config.with(key, value);
  }

  private static CommandException unreadable(Path run, IOException e) {
    return new CommandException(
        ExitCode.UNREADABLE_RUN,
        "the model of %s can't be read: %s".formatted(run, FailureText.of(e)),
        e);
  }
}
