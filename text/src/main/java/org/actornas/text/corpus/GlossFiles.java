package org.actornas.text.corpus;

import java.io.BufferedReader;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Prepares the text of {@link GlossCorpus} at build time, so that a search need not split the text
 * into words.
 */
public final class GlossFiles {
  private static final String FOLDER = "/net/sf/extjwnl/data/wordnet/wn31/";
  private static final List<String> SOURCES =
      List.of("data.noun", "data.verb", "data.adj", "data.adv");
  private static final int SPLIT_MODULUS = 20;
  private static final int VALID_REMAINDER = 10;
  private static final int TEST_REMAINDER = 0;

  private GlossFiles() {}

  /**
   * Writes the raw text, and a {@link NumberedText} for each split, to the folder given as the only
   * argument.
   */
  public static void main(String... arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    Map<Split, StringBuilder> texts = new EnumMap<>(Split.class);
    StringBuilder raw = new StringBuilder();
    int count = 0;
    for (String source : SOURCES) {
      for (String gloss : glosses(source)) {
        raw.append(gloss.strip()).append('\n');
        Split split =
            switch (count++ % SPLIT_MODULUS) {
              case VALID_REMAINDER -> Split.VALID;
              case TEST_REMAINDER -> Split.TEST;
              default -> Split.TRAIN;
            };
        StringBuilder text = texts.computeIfAbsent(split, first -> new StringBuilder());
        GlossText.sentences(gloss).forEach(sentence -> text.append(sentence).append('\n'));
      }
    }
    Files.writeString(folder.resolve(GlossCorpus.RAW_FILE), raw);
    for (Map.Entry<Split, StringBuilder> split : texts.entrySet()) {
      NumberedText.Builder text = new NumberedText.Builder(GlossCorpus.NAME);
      new Tokenizer(Reading.Tokens.WORDS, text::add).accept(split.getValue().toString());
      Files.write(folder.resolve(GlossCorpus.file(split.getKey())), text.build().encode());
    }
  }

  private static List<String> glosses(String source) throws IOException {
    InputStream resource = GlossFiles.class.getResourceAsStream(FOLDER + source);
    if (resource == null) {
      throw new FileNotFoundException("the class path has no " + FOLDER + source);
    }
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(resource, StandardCharsets.ISO_8859_1))) {
      return lines
          .lines()
          .filter(line -> !line.startsWith("  "))
          .map(line -> line.substring(line.indexOf('|') + 1))
          .toList();
    }
  }
}
