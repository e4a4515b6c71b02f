package org.actornas.worker.corpus;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Reads and writes a corpus in a folder with one file per split: training, validation and test. The
 * files are named like {@code train.txt}, like {@code ptb.train.txt} (Penn Treebank) or like {@code
 * wiki.train.tokens} (WikiText).
 *
 * <p>The text is UTF-8 with one sentence per line. ASCII white space separates the words. The words
 * are not changed. The token {@code <eos>} is appended to every line, including empty lines.
 */
public final class CorpusFolder {
  private CorpusFolder() {}

  /**
   * Reads a corpus. The vocabulary is made from the training split. Words outside the vocabulary
   * become {@code <unk>}.
   *
   * @param maxVocabulary how many of the most frequent words to keep, including {@code <unk>} and
   *     {@code <eos>}; 0 for no limit
   * @throws CorpusException if the folder or a split is missing, or two files match one split; if a
   *     file is unreadable, empty or not UTF-8; or if a word is unknown and the vocabulary has no
   *     {@code <unk>}
   */
  public static Corpus load(Path folder, int maxVocabulary) {
    requireFiles(folder);
    return new CorpusText(
            Objects.toString(folder.toAbsolutePath().normalize().getFileName(), "/"),
            NumberedText.of(Text.of(file(folder, Split.TRAIN))),
            NumberedText.of(Text.of(file(folder, Split.VALID))),
            NumberedText.of(Text.of(file(folder, Split.TEST))))
        .tokenize(maxVocabulary);
  }

  /**
   * Writes a corpus to {@code train.txt}, {@code valid.txt} and {@code test.txt}. {@link #load}
   * restores the same corpus if {@code maxVocabulary} is 0.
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
      try (BufferedWriter text = Files.newBufferedWriter(folder.resolve(split.label() + ".txt"))) {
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

  /**
   * Checks that a folder has one readable file for each split. Does not read the files.
   *
   * @throws CorpusException if the check fails. The message names the folder or the file
   */
  public static void requireFiles(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new CorpusException(
          "%s %s. A corpus is a folder with train.txt, valid.txt and test.txt."
              .formatted(folder, Files.exists(folder) ? "is not a folder" : "does not exist"));
    }
    List<String> missing =
        Arrays.stream(Split.values())
            .filter(split -> candidates(folder, split).isEmpty())
            .map(
                split ->
                    "no %s split (%s)".formatted(split.label(), String.join(", ", names(split))))
            .toList();
    if (!missing.isEmpty()) {
      throw new CorpusException(
          "folder %s has %s".formatted(folder, String.join(" and ", missing)));
    }
    for (Split split : Split.values()) {
      Path file = file(folder, split);
      if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
        throw new CorpusException("cannot read " + file + ". It must be a file that you may read.");
      }
    }
  }

  private static Path file(Path folder, Split split) {
    List<String> names = candidates(folder, split);
    if (names.size() > 1) {
      throw new CorpusException(
          "folder %s has %s for the %s split. Keep only one of them."
              .formatted(folder, String.join(" and ", names), split.label()));
    }
    return folder.resolve(names.get(0));
  }

  private static List<String> candidates(Path folder, Split split) {
    return names(split).stream().filter(name -> Files.exists(folder.resolve(name))).toList();
  }

  private static List<String> names(Split split) {
    String label = split.label();
    return List.of(label + ".txt", "ptb." + label + ".txt", "wiki." + label + ".tokens");
  }
}
