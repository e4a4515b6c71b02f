package org.actornas.text.corpus;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.actornas.text.chat.Turn;
import org.actornas.text.chat.Turns;

/**
 * Reads the texts of JSON records. The records follow each other, as in JSON Lines, or they are in
 * one array. A record is a string, or an object with a field for the text or for a {@link
 * Conversation}.
 */
final class JsonRecords implements Records {
  private static final Pattern NAME = Pattern.compile("(?i)\\.(jsonl|ndjson|json)(\\.gz)?$");

  /** An object's first field, which may be inside an array; or an array's first string. */
  private static final Pattern START =
      Pattern.compile(
          "\\s*+((\\[\\s*+)?\\{\\s*+\"[^\"\\n]*+\"\\s*+:|\\[\\s*+\"[^\"\\n]*+\"\\s*+,\\s*+\")");

  private static final Pattern AFTER_RECORD = Pattern.compile("\\h*+(\\R|\\{)");

  /** An error this close to the end of a file's start may be a word that was cut. */
  private static final int LONGEST_WORD = "-Infinity".length();

  /** Half of a character, which an escape can express but UTF-8 cannot. */
  private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

  private static final JsonMapper JSON = new JsonMapper();

  private final String name;
  private final Reading reading;
  private final String field;
  private final String option;
  private final boolean readsMessages;
  private final Consumer<String> doubtful;
  private Consumer<List<Turn>> messages = _ -> {};
  private int recordLine;
  private boolean hasConversations;

  /**
   * @param name the name of the file, for error messages
   * @param option the option that names the field, for error messages
   */
  JsonRecords(
      String name, Reading reading, String option, boolean readsMessages, Consumer<String> doubts) {
    this.doubtful = Conversation.warningOnce(() -> name + " line " + recordLine, doubts);
    this.readsMessages = readsMessages;
    this.name = name;
    this.reading = reading;
    this.field = reading.textField();
    this.option = option;
  }

  /**
   * Whether the name of a file or its first record say that it is JSON.
   *
   * @param start the first characters of the file
   * @param isCut whether more characters may follow
   */
  static boolean isJson(String name, String start, boolean isCut) throws IOException {
    return isNamed(name) || (beginsLikeJson(start) && hasRecord(start, isCut));
  }

  static boolean isNamed(String name) {
    return NAME.matcher(name).find();
  }

  /** Whether some characters are the valid beginning of a JSON value, but not all of it. */
  static boolean isUnfinished(String start) throws IOException {
    try (JsonParser json = factory().createParser(start)) {
      json.nextToken();
      json.skipChildren();
      return false;
    } catch (JsonProcessingException e) {
      return e.getOriginalMessage().startsWith("Unexpected end-of-input");
    }
  }

  /** Whether some characters begin with an object that has a text or a conversation. */
  boolean beginsWithText(String start) {
    try (JsonParser json = factory().createParser(start)) {
      if (json.nextToken() == JsonToken.START_ARRAY) {
        json.nextToken();
      }
      if (!json.hasToken(JsonToken.START_OBJECT)) {
        return false;
      }
      var _ = text(json);
      return hasRecord(start, true);
    } catch (IOException | CorpusException e) {
      return false;
    }
  }

  static boolean beginsLikeJson(String start) {
    return START.matcher(start).lookingAt();
  }

  private static boolean hasRecord(String start, boolean isCut) throws IOException {
    try (JsonParser json = factory().createParser(start)) {
      try {
        boolean isArray = json.nextToken() == JsonToken.START_ARRAY;
        json.skipChildren();
        String rest = start.substring((int) json.currentLocation().getCharOffset());
        return rest.isBlank() || (!isArray && AFTER_RECORD.matcher(rest).lookingAt());
      } catch (JsonProcessingException e) {
        return isCut && json.currentLocation().getCharOffset() >= start.length() - LONGEST_WORD;
      }
    }
  }

  private static JsonFactory factory() {
    return JsonFactory.builder()
        .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // Python writes NaN
        .streamReadConstraints(
            StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
        .build();
  }

  @Override
  public void read(Reader characters, Consumer<String> texts, Consumer<List<Turn>> messages)
      throws IOException {
    this.messages = messages;
    try (JsonParser json = factory().createParser(characters)) {
      try {
        records(
            json,
            text ->
                texts.accept(LONE_SURROGATE.matcher(text.replace('\0', ' ')).replaceAll("\uFFFD")));
      } catch (JsonProcessingException e) {
        throw new CorpusException(
            "%s looks like JSON, but line %d is not valid: %s. Correct the line, or read the file as plain text with %s="
                .formatted(
                    name,
                    json.currentLocation().getLineNr(),
                    e.getOriginalMessage()
                        .replaceFirst("(?s)\\s*\\((start marker|for \\w+ starting).*", ""),
                    option),
            e);
      }
    }
  }

  @Override
  public boolean hasConversations() {
    return hasConversations;
  }

  private void records(JsonParser json, Consumer<String> texts) throws IOException {
    boolean isArray = json.nextToken() == JsonToken.START_ARRAY;
    if (isArray) {
      json.nextToken();
    }
    while (json.hasCurrentToken() && !json.hasToken(JsonToken.END_ARRAY)) {
      texts.accept(text(json));
      json.nextToken();
    }
    if (isArray && json.nextToken() != null) {
      throw noRecord(json);
    }
  }

  private String text(JsonParser json) throws IOException {
    if (json.hasToken(JsonToken.VALUE_STRING)) {
      return json.getText();
    }
    if (isNull(json)) {
      return "";
    }
    if (!json.hasToken(JsonToken.START_OBJECT)) {
      throw noRecord(json);
    }
    int line = json.currentTokenLocation().getLineNr();
    recordLine = line;
    String text = null;
    boolean isEmpty = false;
    ObjectNode conversation = JSON.createObjectNode();
    List<String> others = new ArrayList<>();
    for (String key = json.nextFieldName(); key != null; key = json.nextFieldName()) {
      boolean isString = json.nextToken() == JsonToken.VALUE_STRING;
      if (key.equals(field) && isString) {
        text = json.getText();
      } else if (key.equals(field) && isNull(json)) {
        isEmpty = true;
      } else if (key.equals(field) && readsMessages && json.hasToken(JsonToken.START_ARRAY)) {
        JsonNode list = JSON.readTree(json);
        if (!list.path(0).isObject() && !(list.isEmpty() && reading.isExtended())) {
          throw noString(line, "a list");
        }
        conversation.set(key, list);
      } else if (key.equals(field)) {
        throw noString(line, value(json));
      } else if (readsMessages && Turns.FIELDS.contains(key)) {
        conversation.set(key, isNull(json) ? JSON.nullNode() : JSON.readTree(json));
      } else if (isString && text == null && reading.isComplete()) {
        conversation.put(key, json.getText()); // for a warning that it is left out
      }
      if (isString && others.size() < SHOWN_FIELDS) {
        others.add(key);
      }
      json.skipChildren();
    }
    if (text == null || (text.isEmpty() && reading.readsAllConversations())) {
      try {
        Optional<String> said = Conversation.of(conversation, reading, doubtful, messages);
        hasConversations |= !said.orElse("").isEmpty();
        text = said.orElse(isEmpty ? "" : text);
      } catch (IllegalArgumentException e) {
        throw new CorpusException("%s line %d: %s".formatted(name, line, e.getMessage()), e);
      }
    }
    if (text == null && others.isEmpty()) {
      throw new CorpusException(
          "%s line %d: the JSON record has no field with a string. The text must be a string in a top-level field, as in {\"%s\": \"the cat sat\"}."
              .formatted(name, line, field));
    }
    if (text == null) {
      throw new CorpusException(
          "%s line %d: the JSON record has no field '%s'. Its fields with a string are %s. Name the field that has the text with %s=NAME."
              .formatted(name, line, field, others, option));
    }
    return text;
  }

  /** Whether a value stands for a missing text. Python writes NaN for one. */
  private boolean isNull(JsonParser json) throws IOException {
    return reading.isExtended() && (json.hasToken(JsonToken.VALUE_NULL) || json.isNaN());
  }

  private CorpusException noString(int line, String found) {
    return new CorpusException(
        "%s line %d: the JSON field '%s' is %s. It must be a string."
            .formatted(name, line, field, found));
  }

  private CorpusException noRecord(JsonParser json) throws IOException {
    return new CorpusException(
        "%s line %d: found %s in place of a JSON record. A record looks like {\"%s\": \"the cat sat\"}."
            .formatted(name, json.currentTokenLocation().getLineNr(), value(json), field));
  }

  private static String value(JsonParser json) throws IOException {
    return switch (json.currentToken()) {
      case START_ARRAY -> "a list";
      case START_OBJECT -> "an object";
      case VALUE_STRING -> "a string";
      default -> json.getText();
    };
  }
}
