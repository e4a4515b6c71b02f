package org.actornas.deploy.run;

import java.nio.file.Path;
import java.util.Optional;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.config.SearchConfig.EvaluationKind;
import org.actornas.deploy.recurrent.LanguageModelSettings;
import org.actornas.deploy.run.SearchFailedException.Reason;
import org.actornas.protocol.architecture.NodeForm;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.worker.cell.WeightsShape;
import org.actornas.worker.corpus.Corpus;
import org.actornas.worker.corpus.CorpusException;
import org.actornas.worker.corpus.CorpusFolder;
import org.actornas.worker.corpus.GlossCorpus;
import org.actornas.worker.corpus.Split;
import org.actornas.worker.scratch.ScratchSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the configured corpus and checks that it is compatible with the other settings. */
public final class ConfiguredCorpus {
  private ConfiguredCorpus() {}

  /**
   * Reads the corpus.
   *
   * @throws SearchFailedException if a file is invalid; the message names it
   */
  public static Corpus load(SearchConfig.Corpus corpus) throws SearchFailedException {
    try {
      return corpus.isGlosses()
          ? GlossCorpus.load(corpus.reading())
          : CorpusFolder.load(Path.of(corpus.path()), corpus.reading());
    } catch (CorpusException e) {
      throw unusable(e);
    }
  }

  /**
   * Reads the corpus for a search and checks that it is usable. Returns empty if the search needs
   * no corpus.
   *
   * @throws SearchFailedException if the corpus cannot be used, or if the search needs a Java
   *     evaluator and so must be started from Java
   */
  public static Optional<Corpus> loadForSearch(SearchConfig config) throws SearchFailedException {
    EvaluationKind kind = config.evaluation().kind();
    if (kind == EvaluationKind.JAVA) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "nas.evaluation.kind is java: a Java program evaluates the architectures of this search. Only that program can start or resume it");
    }
    if (!kind.hasCorpus()) {
      return Optional.empty();
    }
    Corpus corpus = load(config.corpus());
    requireFit(config, corpus);
    return Optional.of(corpus);
  }

  /** Checks that a corpus is usable for the way in which a search evaluates its cells. */
  public static void requireFit(SearchConfig config, Corpus corpus) throws SearchFailedException {
    if (config.evaluation().kind() == EvaluationKind.SHARED) {
      requireForSearch(config, corpus);
    } else {
      requireForTraining(config, corpus);
    }
  }

  /**
   * Checks that a corpus is usable for a search.
   *
   * @throws SearchFailedException if the model's weights would be too large with this vocabulary,
   *     or if a split is too short
   */
  public static void requireForSearch(SearchConfig config, Corpus corpus)
      throws SearchFailedException {
    LanguageModelSettings model = config.model();
    requireSizes("nas.model", model.embedding(), model.hidden(), model.cells().nodeForm(), corpus);
    int steps = model.bpttSteps();
    SearchConfig.Evaluation evaluation = config.evaluation();
    try {
      corpus.requireStreams(Split.TRAIN, "model.batch-size", model.batch(), steps);
      corpus.requireStreams(Split.VALID, "evaluation.batch-size", evaluation.batch(), steps);
      corpus.requireStreams(Split.VALID, "evaluation.split-streams", evaluation.splitStreams(), 1);
    } catch (CorpusException e) {
      throw unusable(e.with(corpus.doubt()));
    }
    if (config.search().candidates().retrained() > 0) {
      requireForTraining(config, corpus);
    }
  }

  /**
   * Checks that a corpus is usable for training from scratch.
   *
   * @throws SearchFailedException if the model's weights would be too large with this vocabulary,
   *     or if a split is too short
   */
  public static void requireForTraining(SearchConfig config, Corpus corpus)
      throws SearchFailedException {
    ScratchSettings training = config.scratch();
    requireSizes(
        "nas.from-scratch",
        training.sizes().embedding(),
        training.sizes().hidden(),
        config.model().cells().nodeForm(),
        corpus);
    try {
      training.requireText(corpus);
    } catch (CorpusException e) {
      throw unusable(e.with(corpus.doubt()));
    }
  }

  private static void requireSizes(
      String group, int embedding, int hidden, NodeForm nodeForm, Corpus corpus)
      throws SearchFailedException {
    Optional<String> problem =
        WeightsShape.tooLarge(corpus.vocabulary().size(), embedding, hidden, nodeForm);
    if (problem.isPresent()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "%s.hidden-size or %s.embedding-size is too large for the %d words of %s: %s"
              .formatted(group, group, corpus.vocabulary().size(), corpus.name(), problem.get()));
    }
  }

  private static SearchFailedException unusable(CorpusException e) {
    return new SearchFailedException(Reason.CORPUS, String.valueOf(e.getMessage()), e);
  }

  /** Logs the sizes of a corpus, and warnings if it seems misread or has many unknown words. */
  public static void log(Corpus corpus) {
    // The logger is not static, so that the corpus can be read while TensorFlow is being loaded.
    // Starting Logback would block until TensorFlow is loaded.
    Logger log = LoggerFactory.getLogger(ConfiguredCorpus.class);
    UnknownWords unknown = corpus.unknownWords();
    LogEvent.CORPUS_LOADED.log(
        log,
        corpus.name(),
        corpus.tokens(Split.TRAIN).length,
        corpus.tokens(Split.VALID).length,
        corpus.tokens(Split.TEST).length,
        corpus.vocabulary().size(),
        Math.round(100 * corpus.unigramPerplexity(Split.VALID)) / 100.0,
        corpus.hash().substring(0, 16),
        unknown.train(),
        unknown.valid(),
        unknown.test());
    corpus.doubt().ifPresent(doubt -> LogEvent.TEXT_DOUBTFUL.log(log, corpus.name(), doubt));
    unknown.warning().ifPresent(warning -> LogEvent.WORDS_UNKNOWN.log(log, corpus.name(), warning));
  }
}
