package org.actornas.text.chat;

import static org.actornas.text.chat.Turn.ASSISTANT;
import static org.actornas.text.chat.Turn.SYSTEM;
import static org.actornas.text.chat.Turn.USER;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gathers the messages from all fields of a record. Datasets often repeat a message in a field of
 * its own, which then adds nothing.
 */
public final class Turns {
  /** The usual names of a list of messages. */
  public static final List<String> LISTS = List.of("messages", "conversations", "conversation");

  private static final String HISTORY = "history";
  private static final List<String> SYSTEMS = List.of(SYSTEM, "system_prompt");
  private static final List<String> QUESTIONS = List.of("instruction", "prompt");
  private static final List<String> INPUTS = List.of("question", "input", "context");
  private static final List<String> ANSWERS = List.of("output", "completion", "response", "answer");

  private static final List<String> OPTIONS = List.of("choices", "options");
  private static final Pattern FIRST_OPTION =
      Pattern.compile("(?i)(op|option|choice)?[ _-]?a|(option|choice)[ _-]?[01]");

  private static final Pattern SPACE = Pattern.compile("\\s++");
  private static final Pattern UNSPACED_PHRASE = Pattern.compile("\\p{Lo}{8}");

  /** The fields of a record that may belong to a conversation. */
  public static final Set<String> FIELDS =
      Stream.of(LISTS, SYSTEMS, QUESTIONS, INPUTS, ANSWERS, List.of(HISTORY), OPTIONS)
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableSet());

  /** pandas writes a list into a cell with single quotes. */
  private static final JsonMapper CELL =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final Pattern MESSAGES_IN_CELL =
      Pattern.compile("\\[\\{['\"](role|content|from)['\"]:");

  private final JsonNode record;
  private final JsonNode list;
  private final Consumer<String> unread;

  private Turns(JsonNode record, JsonNode list, Consumer<String> unread) {
    this.unread = unread;
    this.list = list;
    this.record = record;
  }

  /** Whether the text of a cell is a list of messages, as JSON or pandas writes it. */
  public static boolean beginsLikeMessages(String cell) {
    return MESSAGES_IN_CELL.matcher(cell).lookingAt();
  }

  /** Whether a record has fields for a question and its answer. */
  public static boolean isPair(JsonNode record) {
    return Stream.concat(QUESTIONS.stream(), INPUTS.stream()).anyMatch(record::has)
        && ANSWERS.stream().anyMatch(record::has);
  }

  /**
   * Returns the messages with text, in their order.
   *
   * @param list the record's list of messages; may be missing
   * @param unread receives the name of each field whose words the messages lack
   * @throws IllegalArgumentException if a message or a field has the wrong form
   */
  public static List<Turn> of(JsonNode record, JsonNode list, Consumer<String> unread) {
    Turns fields = new Turns(record, list, unread);
    List<Turn> all = fields.around(messages(list));
    Stream.of(SYSTEMS, QUESTIONS, INPUTS, ANSWERS)
        .flatMap(List::stream)
        .filter(field -> fields.isLeftOut(field, all))
        .forEach(unread);
    record.properties().stream()
        .filter(
            one ->
                isOption(one.getKey())
                    ? list.isEmpty() && !one.getValue().isNull()
                    : !FIELDS.contains(one.getKey()) && isPassage(one.getValue().asText(), all))
        .map(Map.Entry::getKey)
        .forEach(unread);
    return all;
  }

  private static boolean isOption(String field) {
    return OPTIONS.contains(field) || FIRST_OPTION.matcher(field).matches();
  }

  /** An id, a label or a date has at most two words. */
  private static boolean isPassage(String text, List<Turn> known) {
    Stream<String> words =
        SPACE.splitAsStream(text).filter(one -> one.codePoints().anyMatch(Character::isLetter));
    return (words.skip(2).findAny().isPresent() || UNSPACED_PHRASE.matcher(text).find())
        && !isIn(known, text);
  }

  private List<Turn> around(List<Turn> listed) {
    List<Turn> all = new ArrayList<>(listed);
    List<Turn> question = question();
    List<Turn> answer = first(ASSISTANT, ANSWERS);
    if (listed.stream().allMatch(one -> List.of(SYSTEM, ASSISTANT).contains(one.role()))) {
      all.addAll(systemMessages(listed), question);
    }
    if (listed.isEmpty() || !listed.get(listed.size() - 1).role().equals(ASSISTANT)) {
      all.addAll(answer);
    } else if (isNew(question, all) && lacks(all, answer)) {
      all.addAll(question);
      all.addAll(answer);
    }
    int afterSystem = systemMessages(all);
    List<Turn> history = orUnread(HISTORY, this::history);
    if (lacks(listed, history)) {
      all.addAll(afterSystem, history);
    }
    List<Turn> system = first(SYSTEM, SYSTEMS);
    if (lacks(all, system)) {
      all.addAll(afterSystem, system);
    }
    return all;
  }

  /** Counts those at the beginning. */
  private static int systemMessages(List<Turn> turns) {
    return (int) turns.stream().takeWhile(one -> one.role().equals(SYSTEM)).count();
  }

  private static boolean lacks(List<Turn> turns, List<Turn> part) {
    return Collections.indexOfSubList(stripped(turns), stripped(part)) < 0;
  }

  private boolean isLeftOut(String field, List<Turn> all) {
    try {
      return isNew(strictlyIn(USER, field), all);
    } catch (IllegalArgumentException e) {
      return true;
    }
  }

  private static List<Turn> stripped(List<Turn> turns) {
    return turns.stream().map(one -> new Turn(one.role(), one.said().strip())).toList();
  }

  private static boolean isNew(List<Turn> turns, List<Turn> known) {
    return turns.stream().anyMatch(one -> !isIn(known, one.said()));
  }

  private static boolean isIn(List<Turn> turns, String words) {
    return words.isBlank() || turns.stream().anyMatch(one -> one.said().contains(words.strip()));
  }

  /** Each input follows the instruction on a new line. */
  private List<Turn> question() {
    List<Turn> turns = new ArrayList<>(first(USER, QUESTIONS));
    for (String field : INPUTS) {
      for (Turn input : in(USER, field)) {
        int last = turns.size() - 1;
        if (last < 0 || !turns.get(last).role().equals(input.role())) {
          turns.add(input);
        } else if (!(field.equals("question") && isIn(turns, input.said()))) {
          turns.set(
              last,
              new Turn(input.role(), turns.get(last).said().stripTrailing() + "\n" + input.said()));
        }
      }
    }
    return turns;
  }

  private List<Turn> history() {
    String wrong =
        "the field 'history' must be a list of messages or pairs, as in [[\"Hello\", \"Hi\"]].";
    JsonNode given = parsed(record.path(HISTORY), wrong);
    if (given.path(0).isObject()) {
      return messages(given);
    }
    List<Turn> turns = new ArrayList<>();
    for (JsonNode pair : given) {
      if (!pair.path(0).isTextual() || !pair.path(1).isTextual()) {
        throw new IllegalArgumentException(wrong);
      }
      turns.addAll(said(USER, pair.get(0).asText()));
      turns.addAll(said(ASSISTANT, pair.get(1).asText()));
    }
    return turns;
  }

  /** A table has a list as the text of a cell. */
  private static JsonNode parsed(JsonNode cell, String wrong) {
    try {
      return cell.isTextual() ? CELL.readTree(cell.asText()) : cell;
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(wrong, e);
    }
  }

  private List<Turn> first(String role, List<String> fields) {
    return fields.stream()
        .map(field -> in(role, field))
        .filter(turns -> !turns.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private List<Turn> in(String role, String field) {
    return orUnread(field, () -> strictlyIn(role, field));
  }

  /** Beside a list of messages, or in a table, a field of another form is about something else. */
  private List<Turn> orUnread(String field, Supplier<List<Turn>> turns) {
    try {
      return turns.get();
    } catch (IllegalArgumentException e) {
      if (list.isEmpty() && !record.path(field).isTextual()) {
        throw e;
      }
      unread.accept(field);
      return List.of();
    }
  }

  /** A field has the words of a role, their parts, a message or a list of messages. */
  private List<Turn> strictlyIn(String role, String field) {
    JsonNode value = record.path(field);
    if (value.equals(list)) { // the user has named this field
      return List.of();
    } else if (value.has("role")) {
      return List.of(Turn.of(value, 1));
    } else if (value.isObject()) {
      throw new IllegalArgumentException(
          "the JSON field '%s' is an object. It must be a string.".formatted(field));
    } else if (beginsLikeMessages(value.asText())) {
      return messages(parsed(value, "the field '%s' is no valid list.".formatted(field)));
    } else if (!value.isArray()) {
      return said(role, value.isNull() ? "" : value.asText());
    }
    return value.path(0).isTextual() || value.path(0).has("text")
        ? said(role, String.join("\n", Turn.texts(value)))
        : messages(value);
  }

  private static List<Turn> said(String role, String text) {
    return text.isBlank() ? List.of() : List.of(new Turn(role, text.strip()));
  }

  private static List<Turn> messages(JsonNode list) {
    return IntStream.range(0, list.size())
        .mapToObj(at -> Turn.of(list.get(at), at + 1))
        .filter(one -> !one.said().isEmpty())
        .toList();
  }
}
