package org.actornas.languagemodel;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.training.TrainingChecks;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.runs.SearchFailedException;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.CorpusFolder;
import org.actornas.text.corpus.GlossCorpus;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.RawText;
import org.actornas.text.corpus.Reading;
import org.actornas.text.corpus.SeenLines;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Vocabulary;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The corpus that a configuration names.
 *
 * @param path {@link #GLOSSES}, a folder or a file
 * @param maxScored about the most tokens of the validation split, and of the test split; 0 for no
 *     limit
 * @param base the folder of the model that the run trains further, whose tokens the text gets
 * @param seen the lines that are not scored, because an earlier model has trained on them
 */
public record ConfiguredCorpus(
    String path, Reading reading, int maxScored, Optional<Path> base, SeenLines seen) {
  /** The special path that selects the bundled corpus. */
  public static final String GLOSSES = "glosses";

  /** A corpus with tokens of its own. */
  public ConfiguredCorpus(String path, Reading reading, int maxScored) {
    this(path, reading, maxScored, Optional.empty(), SeenLines.NONE);
  }

  public boolean isGlosses() {
    return path.equals(GLOSSES);
  }

  /** The largest size of the vocabulary; 0 for all words. */
  public int maxVocabulary() {
    return reading.maxVocabulary();
  }

  ConfiguredCorpus withAllWords() {
    return new ConfiguredCorpus(path, reading.withVocabulary(0), maxScored);
  }

  /**
   * Reads the corpus.
   *
   * @throws SearchFailedException if a file is invalid; the message names it
   */
  public Corpus load() throws SearchFailedException {
    return load(Optional.empty());
  }

  /**
   * Reads the corpus into the tokens of a trained model, if one is given. It must have the same
   * kind of tokens.
   */
  public Corpus load(Optional<Lexicon> known) throws SearchFailedException {
    if (known.isEmpty() && base.isPresent()) {
      try {
        return load(Optional.of(Lexicon.read(base.get(), reading)));
      } catch (IOException e) {
        throw BaseModel.unreadable(base.get(), e);
      }
    }
    try {
      Optional<Vocabulary> words = known.map(Lexicon::vocabulary);
      Corpus whole;
      if (reading.isRaw()) {
        RawText text = raw();
        whole =
            known
                .flatMap(Lexicon::subwords)
                .map(given -> text.tokenize(reading, given))
                .orElseGet(() -> text.tokenize(reading));
      } else {
        whole =
            isGlosses()
                ? GlossCorpus.load(reading, words)
                : CorpusFolder.load(Path.of(path), reading, words);
      }
      Corpus unseen = seen.removedFrom(whole);
      return maxScored == 0 ? unseen : unseen.scoringAtMost(maxScored);
    } catch (CorpusException e) {
      throw TrainingChecks.unusable(e);
    }
  }

  /** Reads the text as it is written, and learns no subwords yet. */
  RawText raw() throws SearchFailedException {
    try {
      return isGlosses() ? GlossCorpus.raw() : RawText.read(Path.of(path), reading);
    } catch (CorpusException e) {
      throw TrainingChecks.unusable(e);
    }
  }

  /** Lists the files that have the text of a path other than {@link #GLOSSES}, in their order. */
  public List<Path> files() throws SearchFailedException {
    try {
      return reading.isRaw()
          ? RawText.files(Path.of(path), reading)
          : CorpusFolder.files(Path.of(path));
    } catch (CorpusException e) {
      throw TrainingChecks.unusable(e);
    }
  }

  /**
   * Checks that the files exist, without reading them.
   *
   * @throws CorpusException if not
   */
  public void requireFiles() {
    if (isGlosses()) {
      return;
    }
    if (reading.isRaw()) {
      RawText.requireExists(Path.of(path));
    } else {
      CorpusFolder.requireFiles(Path.of(path));
    }
  }

  /** Logs the sizes of a corpus. */
  static void logLoaded(Corpus corpus) {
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
  }

  /** Logs the sizes of a corpus, and warnings if it seems misread or has many unknown words. */
  public static void log(Corpus corpus) {
    logLoaded(corpus);
    Logger log = LoggerFactory.getLogger(ConfiguredCorpus.class);
    corpus.note().ifPresent(note -> LogEvent.TEXT_READ.log(log, corpus.name(), note));
    corpus.doubt().stream()
        .flatMap(String::lines)
        .forEach(doubt -> LogEvent.TEXT_DOUBTFUL.log(log, corpus.name(), doubt));
    corpus
        .repetition()
        .warning()
        .ifPresent(doubt -> LogEvent.TEXT_DOUBTFUL.log(log, corpus.name(), doubt));
    corpus
        .unknownWords()
        .warning()
        .ifPresent(warning -> LogEvent.WORDS_UNKNOWN.log(log, corpus.name(), warning));
  }
}
