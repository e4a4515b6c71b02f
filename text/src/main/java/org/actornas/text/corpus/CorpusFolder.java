package org.actornas.text.corpus;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.actornas.runs.TextFiles;
import org.actornas.text.document.Documents;
import org.actornas.text.subword.Subwords;

/**
 * Reads a corpus from a folder with {@linkplain SplitFiles one file per split}, or from one file,
 * which is {@linkplain Splitter split}. Writes a corpus to a folder.
 */
public final class CorpusFolder {
  private CorpusFolder() {}

  /**
   * Reads a corpus. The vocabulary is made from the training split. Words outside the vocabulary
   * become {@code <unk>}.
   *
   * @throws CorpusException if a split is missing, or two files match one split; or if a file is
   *     unreadable, empty or not a text
   */
  public static Corpus load(Path path, Reading reading) {
    return load(path, reading, Optional.empty());
  }

  /** Reads the corpus into the vocabulary of a trained model, if one is given. */
  public static Corpus load(Path path, Reading reading, Optional<Vocabulary> known) {
    List<String> doubts = new ArrayList<>();
    String note = "";
    List<NumberedText> splits = splits(path, reading, doubts);
    NumberedText train = splits.get(0);
    if (reading.splits() == Reading.Splits.DISTINCT) {
      Copies copies =
          Copies.inTraining(
              nameOf(path), Lines.of(train), Lines.of(splits.get(1)), Lines.of(splits.get(2)));
      train = copies.removedFrom(train);
      note = copies.sentence().strip();
    }
    return new CorpusText(nameOf(path), train, splits.get(1), splits.get(2))
        .tokenize(
            reading,
            known,
            Misreadings.joined(doubts),
            Optional.of(note).filter(text -> !text.isEmpty()),
            new TextFiles(path, files(path)));
  }

  static String nameOf(Path path) {
    return Objects.toString(path.toAbsolutePath().normalize().getFileName(), "/");
  }

  private static List<NumberedText> splits(Path path, Reading reading, List<String> doubts) {
    List<NumberedText> texts = new ArrayList<>();
    List<Path> files = SplitFiles.of(path);
    if (files.size() > 1) {
      SplitFiles.unreadParts(path, files).ifPresent(reading::reject);
    }
    for (Path file : files) {
      texts.add(Text.read(file, reading, Text.FIELD_OPTION, doubts::add));
    }
    try {
      return texts.size() == 1 ? Splitter.split(texts.get(0), reading.splits()) : texts;
    } catch (CorpusException e) {
      throw e.with(Misreadings.joined(doubts));
    }
  }

  /**
   * Writes a corpus to {@code train.txt}, {@code valid.txt} and {@code test.txt}. Spaces separate
   * the tokens, so reading them as words restores the same corpus if {@code maxVocabulary} is 0.
   * Subwords are written as the text that they stand for.
   *
   * @param folder the destination, created if necessary
   * @throws FileAlreadyExistsException if one of the files exists. Then nothing is written
   */
  public static void write(Path folder, Corpus corpus) throws IOException {
    for (Split split : Split.values()) {
      Path file = folder.resolve(split.label() + ".txt");
      if (Files.exists(file)) {
        throw new FileAlreadyExistsException(file.toString());
      }
    }
    Files.createDirectories(folder);
    for (Split split : Split.values()) {
      Path file = folder.resolve(split.label() + ".txt");
      Optional<Subwords> subwords = corpus.lexicon().subwords();
      if (subwords.isPresent()) {
        Files.write(file, Documents.written(subwords.get().decode(corpus.tokens(split))));
        continue;
      }
      try (BufferedWriter text = Files.newBufferedWriter(file)) {
        boolean lineBegun = false;
        for (int token : corpus.tokens(split)) {
          String word = corpus.vocabulary().word(token);
          boolean lineEnds = word.equals(Vocabulary.END_OF_SENTENCE);
          text.write(lineEnds ? "\n" : lineBegun ? " " + word : word);
          lineBegun = !lineEnds;
        }
      }
    }
  }

  /** Lists the files that {@link #load} reads, in their order. */
  public static List<Path> files(Path path) {
    return SplitFiles.of(path);
  }

  /**
   * Checks that the files of a corpus exist and are readable. Does not read the files.
   *
   * @throws CorpusException if the check fails. The message names the folder or the file
   */
  public static void requireFiles(Path path) {
    var _ = SplitFiles.of(path);
  }
}
