package org.actornas.recurrent.corpus;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.recurrent.corpus.Reading.Tokens;

/** Converts between text and the tokens of a model: its vocabulary, and its rules for reading. */
public record Lexicon(Vocabulary vocabulary, Reading reading) {
  /** The file with one token per line, ordered by id. */
  public static final String VOCABULARY_FILE = "vocabulary.txt";

  /** The file with the rules for reading. Models of earlier releases lack it. */
  public static final String READING_FILE = "reading.json";

  private static final JsonMapper JSON = new JsonMapper();

  /** Writes both files to an existing folder. */
  public void write(Path folder) throws IOException {
    Files.writeString(
        folder.resolve(VOCABULARY_FILE), String.join("\n", vocabulary.words()) + "\n");
    JsonNode rules =
        JSON.createObjectNode()
            .put("tokens", reading.tokens().label())
            .put("text_field", reading.textField());
    Files.writeString(folder.resolve(READING_FILE), rules.toPrettyString() + "\n");
  }

  /**
   * Reads the files of {@link #write}.
   *
   * @param fallback the rules for a folder without {@link #READING_FILE}
   */
  public static Lexicon read(Path folder, Reading fallback) throws IOException {
    Path rules = folder.resolve(READING_FILE);
    return new Lexicon(
        readVocabulary(folder.resolve(VOCABULARY_FILE)),
        Files.exists(rules) ? readRules(rules) : fallback);
  }

  private static Vocabulary readVocabulary(Path file) throws IOException {
    try {
      return new Vocabulary(content(file).lines().toList());
    } catch (IllegalArgumentException e) {
      throw new DamagedFileException(file, String.valueOf(e.getMessage()), e);
    }
  }

  private static Reading readRules(Path file) throws IOException {
    JsonNode rules;
    try {
      rules = JSON.readTree(content(file));
    } catch (JsonProcessingException e) {
      throw new DamagedFileException(file, "it is not valid JSON", e);
    }
    for (Tokens tokens : Tokens.values()) {
      if (tokens.label().equals(rules.path("tokens").asText())) {
        return new Reading(0, tokens, rules.path("text_field").asText());
      }
    }
    throw new DamagedFileException(file, "'tokens' must be words, characters or ascii-words");
  }

  /** Drops only a leading byte order mark, because an ASCII word may contain one. */
  private static String content(Path file) throws IOException {
    try {
      return Files.readString(file).replaceFirst("^" + TextFile.BYTE_ORDER_MARK, "");
    } catch (CharacterCodingException e) {
      throw new DamagedFileException(file, "it is not UTF-8", e);
    }
  }

  /** Returns a lexicon that takes the text of JSON records from another field. */
  public Lexicon withTextField(String field) {
    return new Lexicon(vocabulary, new Reading(reading.maxVocabulary(), reading.tokens(), field));
  }

  public boolean hasCharacters() {
    return reading.tokens() == Tokens.CHARACTERS;
  }

  /**
   * Reads the tokens of a file as those of a corpus are read. Each line ends with {@code <eos>}.
   *
   * @param option the option that names the field of JSON records, for advice
   * @param doubts receives a warning if the file is probably not read as intended
   * @throws CorpusException if the file cannot be read or decoded, or has no word
   */
  public List<String> tokens(Path file, String option, Consumer<String> doubts) {
    return list(Text.read(file, reading, option, doubts));
  }

  /** Returns the tokens of the beginning of a sentence, without a final {@code <eos>}. */
  public List<String> promptTokens(String prompt) {
    NumberedText.Builder text = new NumberedText.Builder("the prompt");
    new Tokenizer(reading.tokens(), text).accept(prompt.strip() + "\n");
    List<String> tokens = list(text.build());
    tokens.remove(tokens.size() - 1);
    if (hasCharacters() && !tokens.isEmpty() && prompt.endsWith(" ")) {
      tokens.add(Vocabulary.SPACE);
    }
    return tokens;
  }

  private static List<String> list(NumberedText text) {
    List<String> tokens = new ArrayList<>(text.numbers().size());
    text.forEachWord(tokens::add);
    return tokens;
  }

  /** Joins tokens to one line. */
  public String text(List<String> tokens) {
    return hasCharacters()
        ? tokens.stream()
            .map(token -> token.equals(Vocabulary.SPACE) ? " " : token)
            .collect(Collectors.joining())
        : String.join(" ", tokens);
  }

  /** Whether a token is {@code <unk>} or a word that the vocabulary lacks. */
  public boolean isUnknown(String token) {
    return token.equals(Vocabulary.UNKNOWN)
        || (vocabulary.id(token).isEmpty() && !token.equals(Vocabulary.END_OF_SENTENCE));
  }

  /** Whether unknown words have no id, because the vocabulary lacks {@code <unk>}. */
  public boolean skipsUnknown() {
    return vocabulary.id(Vocabulary.UNKNOWN).isEmpty();
  }

  /**
   * Returns the ids of tokens. Unknown words become {@code <unk>}, or {@linkplain #skipsUnknown are
   * skipped}.
   */
  public int[] ids(List<String> tokens) {
    return tokens.stream().flatMapToInt(token -> id(token).stream()).toArray();
  }

  /**
   * Returns the {@link #ids} after an {@code <eos>}, from which a model predicts the first token.
   */
  public int[] idsAfterLineEnd(List<String> tokens) {
    int[] ids = ids(tokens);
    int[] all = new int[ids.length + 1];
    // a training text without line ends has no <eos>, so its most frequent token stands in
    all[0] = vocabulary.id(Vocabulary.END_OF_SENTENCE).orElse(0);
    System.arraycopy(ids, 0, all, 1, ids.length);
    return all;
  }

  private OptionalInt id(String token) {
    OptionalInt id = vocabulary.id(token);
    return id.isPresent() ? id : vocabulary.id(Vocabulary.UNKNOWN);
  }
}
