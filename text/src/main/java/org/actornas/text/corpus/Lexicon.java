package org.actornas.text.corpus;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.text.corpus.Reading.Tokens;
import org.actornas.text.document.Documents;
import org.actornas.text.file.TextFile;
import org.actornas.text.subword.Subwords;
import org.actornas.text.subword.TokenizerFile;

/**
 * Converts between text and the tokens of a model: its vocabulary, and its rules for reading.
 *
 * @param subwords empty unless the text is raw. The vocabulary then has their names
 */
public record Lexicon(
    Vocabulary vocabulary, Reading reading, Optional<Subwords> subwords, Conventions conventions) {
  /** The file with one token per line, ordered by id. */
  public static final String VOCABULARY_FILE = "vocabulary.txt";

  /** The file with the rules for reading. Models of earlier releases lack it. */
  public static final String READING_FILE = "reading.json";

  private static final String LINE_ENDS = "line_ends";
  private static final JsonMapper JSON = new JsonMapper();

  /** A lexicon of words or characters. */
  public Lexicon(Vocabulary vocabulary, Reading reading) {
    this(vocabulary, reading, Optional.empty(), Conventions.OF_WORDS);
  }

  public static Lexicon of(Subwords subwords, Reading reading, Conventions conventions) {
    return new Lexicon(
        new Vocabulary(subwords.names()), reading, Optional.of(subwords), conventions);
  }

  /** Writes both files, and the {@link TokenizerFile} of subwords, to an existing folder. */
  public void write(Path folder) throws IOException {
    if (subwords.isPresent()) {
      TokenizerFile.write(folder.resolve(TokenizerFile.NAME), subwords.get());
    }
    Files.writeString(
        folder.resolve(VOCABULARY_FILE), String.join("\n", vocabulary.words()) + "\n");
    ObjectNode rules =
        JSON.createObjectNode()
            .put("tokens", reading.tokens().label())
            .put("text_field", reading.textField());
    if (reading.isExtended()) {
      rules.put("formats", reading.formats().label());
    }
    if (subwords.isPresent()) {
      conventions.lineEnds().forEach(rules.putArray(LINE_ENDS)::add);
      rules
          .put("start", conventions.start().replace(Documents.END, Subwords.END_NAME))
          .put("conversations", conventions.conversations());
    }
    Files.writeString(folder.resolve(READING_FILE), rules.toPrettyString() + "\n");
  }

  /**
   * Reads the files of {@link #write}.
   *
   * @param fallback the rules for a folder without {@link #READING_FILE}
   */
  public static Lexicon read(Path folder, Reading fallback) throws IOException {
    Path rules = folder.resolve(READING_FILE);
    Vocabulary vocabulary = readVocabulary(folder.resolve(VOCABULARY_FILE));
    JsonNode json = Files.exists(rules) ? readJson(rules) : JSON.missingNode();
    Reading reading = Files.exists(rules) ? reading(rules, json) : fallback;
    if (!reading.isRaw()) {
      return new Lexicon(vocabulary, reading);
    }
    Path file = folder.resolve(TokenizerFile.NAME);
    Subwords subwords = TokenizerFile.read(file);
    if (!subwords.names().equals(vocabulary.words())) {
      throw new DamagedFileException(file, "its tokens are not those of " + VOCABULARY_FILE);
    }
    return of(
        subwords,
        reading,
        json.has(LINE_ENDS) ? conventions(rules, json) : Conventions.of(subwords));
  }

  private static Conventions conventions(Path file, JsonNode rules) throws IOException {
    List<String> ends = rules.path(LINE_ENDS).valueStream().map(JsonNode::asText).toList();
    String start = rules.path("start").asText();
    if (ends.isEmpty()
        || !Conventions.ENDS.containsAll(ends)
        || !(ends.contains(start) || start.equals(Subwords.END_NAME))) {
      throw new DamagedFileException(
          file,
          "'line_ends' must list line ends, and 'start' must be one of them or "
              + Subwords.END_NAME);
    }
    return new Conventions(
        ends,
        start.replace(Subwords.END_NAME, Documents.END),
        rules.path("conversations").asBoolean());
  }

  private static Vocabulary readVocabulary(Path file) throws IOException {
    try {
      return new Vocabulary(content(file).lines().toList());
    } catch (IllegalArgumentException e) {
      throw new DamagedFileException(file, String.valueOf(e.getMessage()), e);
    }
  }

  private static JsonNode readJson(Path file) throws IOException {
    try {
      return JSON.readTree(content(file));
    } catch (JsonProcessingException e) {
      throw new DamagedFileException(file, "it is not valid JSON", e);
    }
  }

  private static Reading reading(Path file, JsonNode rules) throws IOException {
    for (Tokens tokens : Tokens.values()) {
      if (tokens.label().equals(rules.path("tokens").asText())) {
        return new Reading(
            0,
            tokens,
            rules.path("text_field").asText(),
            false,
            Reading.Listing.GIT,
            Arrays.stream(Reading.Formats.values())
                .filter(one -> one.label().equals(rules.path("formats").asText()))
                .findAny()
                .orElse(Reading.Formats.BASIC));
      }
    }
    throw new DamagedFileException(
        file, "'tokens' must be words, characters, ascii-words or subwords");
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
    return new Lexicon(
        vocabulary,
        new Reading(
            reading.maxVocabulary(),
            reading.tokens(),
            field,
            false,
            reading.listing(),
            reading.formats()),
        subwords,
        conventions);
  }

  /** What the tokens are called: words, characters or subwords. */
  public String units() {
    return hasCharacters() || reading.isRaw() ? reading.tokens().label() : "words";
  }

  /** Whether the model has a token for the end of a document. */
  public boolean hasDocuments() {
    return subwords.filter(Subwords::endsDocuments).isPresent();
  }

  public boolean endsDocument(int id) {
    return subwords.filter(all -> all.isEnd(id)).isPresent();
  }

  /** Whether a token is {@code <eos>}, the end of a document, or a subword with a line end. */
  public boolean endsLine(int id) {
    return endsLine(id, 0);
  }

  /** Judges a token without its first bytes. */
  public boolean endsLine(int id, int skipped) {
    return subwords
        .map(all -> new String(all.decode(id), StandardCharsets.ISO_8859_1).substring(skipped))
        .map(bytes -> bytes.contains("\n") || bytes.contains("\r") || endsDocument(id))
        .orElseGet(() -> vocabulary.word(id).equals(Vocabulary.END_OF_SENTENCE));
  }

  /** The number of bytes of the targets of some streams; 0 unless the tokens are subwords. */
  public long bytesOf(Streams streams) {
    return subwords.map(all -> streams.allTargets().mapToLong(all::length).sum()).orElse(0L);
  }

  public boolean hasCharacters() {
    return reading.tokens() == Tokens.CHARACTERS;
  }

  List<String> names(int[] ids) {
    return Arrays.stream(ids).mapToObj(vocabulary::word).toList();
  }

  /** Returns the tokens of the beginning of a sentence, without a final {@code <eos>}. */
  public List<String> promptTokens(String prompt) {
    if (subwords.isPresent()) {
      return names(subwords.get().encode(bytes(prompt)));
    }
    List<String> tokens = new ArrayList<>();
    // the other spaces of Unicode are parts of ASCII words
    String text =
        reading.tokens() == Tokens.ASCII_WORDS
            ? prompt.replaceAll("\\A\\s+|(?<!\\s)\\s+\\z", "")
            : prompt.strip();
    new Tokenizer(reading.tokens(), tokens::add).accept(text + "\n");
    tokens.remove(tokens.size() - 1);
    if (hasCharacters() && !tokens.isEmpty() && prompt.endsWith(" ")) {
      tokens.add(Vocabulary.SPACE);
    }
    return tokens;
  }

  /** Returns the bytes that the subwords of a prompt spell. */
  public byte[] bytes(String prompt) {
    byte[] text = prompt.getBytes(StandardCharsets.UTF_8);
    return hasDocuments() ? Documents.read(text) : text;
  }

  /** Joins tokens to one line, or subwords to their text. */
  public String text(List<String> tokens) {
    if (subwords.isPresent()) {
      return new TextDecoder(this).text(ids(tokens));
    }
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
   * Returns the {@link #ids} after the {@linkplain Conventions#start start}, from which a model
   * predicts the first token.
   */
  public int[] idsAfterLineEnd(List<String> tokens) {
    int[] ids = ids(tokens);
    int[] all = new int[ids.length + 1];
    all[0] = startId();
    System.arraycopy(ids, 0, all, 1, ids.length);
    return all;
  }

  /** The token that a model reads before a text. */
  public int startId() {
    // a training text without line ends has no <eos>, so its most frequent token stands in
    return subwords
        .map(pieces -> pieces.encode(bytes(conventions.start())))
        .map(start -> start[start.length - 1])
        .orElseGet(() -> vocabulary.id(Vocabulary.END_OF_SENTENCE).orElse(0));
  }

  private OptionalInt id(String token) {
    OptionalInt id = vocabulary.id(token);
    return id.isPresent() ? id : vocabulary.id(Vocabulary.UNKNOWN);
  }
}
