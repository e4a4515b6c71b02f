package org.actornas.text.corpus;

import static org.actornas.text.chat.Turn.ASSISTANT;
import static org.actornas.text.chat.Turn.SYSTEM;
import static org.actornas.text.chat.Turn.USER;
import static org.actornas.text.chat.Turns.LISTS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.text.chat.Turn;
import org.actornas.text.chat.Turns;

/** Writes a conversation as text. Each message begins a line with its role, as in "User: Hello". */
public final class Conversation {
  private static final String MESSAGES = "messages";
  private static final List<String> ROLES = List.of(SYSTEM, "developer", USER, ASSISTANT, "tool");

  // The fields of a pair in the extended formats.
  private static final List<String> QUESTIONS = List.of("instruction", "prompt");
  private static final List<String> INPUTS = List.of("input", "context");
  private static final List<String> ANSWERS = List.of("output", "completion", "response");

  /** Begins an answer. */
  static final String ANSWER = "\nAssistant: ";

  /** The texts that begin the message after an answer. */
  public static final List<String> AFTER_ANSWER =
      List.of("\nUser:", "\nSystem:", "\nTool:", "\nAssistant:");

  private Conversation() {}

  /**
   * Returns the beginning of a conversation, up to the answer to a user's message.
   *
   * @param earlier the lines before that message; may be empty
   */
  public static String prompt(String earlier, String message) {
    return (earlier.isBlank() ? "" : earlier.strip() + "\n") + "User: " + message.strip() + ANSWER;
  }

  /**
   * Returns a list of OpenAI's chat messages as the beginning of a conversation, up to the next
   * answer.
   *
   * @throws IllegalArgumentException if the list is empty, or an element is no such message
   */
  public static String prompt(JsonNode messages) {
    String text =
        turns(messages).stream()
            .map(one -> line(one.role(), one.said()))
            .collect(Collectors.joining());
    return text.isEmpty() ? prompt("", "") : text.stripTrailing() + ANSWER;
  }

  /** Returns the last text in such a list, for a model that can only continue it. */
  public static String lastText(JsonNode messages) {
    return turns(messages).stream()
        .map(Turn::said)
        .reduce("", (earlier, later) -> later.isEmpty() ? earlier : later);
  }

  private static List<Turn> turns(JsonNode messages) {
    if (!messages.isArray() || messages.isEmpty()) {
      throw new IllegalArgumentException("messages must be a list with at least one message.");
    }
    List<Turn> turns = new ArrayList<>();
    for (JsonNode message : messages) {
      Turn turn = Turn.of(message, turns.size() + 1);
      turns.add(turn);
      if (!ROLES.contains(turn.role())) {
        throw new IllegalArgumentException(
            "message %d has the role '%s'. It must be one of %s."
                .formatted(turns.size(), turn.role(), String.join(", ", ROLES)));
      }
    }
    return turns;
  }

  /**
   * Returns the text of a record's conversation; empty if it has none. A message without text, such
   * as the call of a tool, is left out.
   *
   * @param doubts learns of each field whose words the text lacks, and of each unknown role
   * @throws IllegalArgumentException if a message or a field has the wrong form
   */
  static Optional<String> of(
      JsonNode record, Reading reading, Consumer<String> doubts, Consumer<List<Turn>> messages) {
    boolean readsAll = reading.readsAllConversations();
    List<JsonNode> lists =
        Stream.concat(
                Stream.of(reading.textField()), readsAll ? LISTS.stream() : Stream.of(MESSAGES))
            .map(record::path)
            .filter(JsonNode::isArray)
            .toList();
    if (lists.isEmpty() && !(readsAll && isPair(record, reading))) {
      return Optional.of("")
          .filter(any -> readsAll && LISTS.stream().map(record::path).anyMatch(JsonNode::isNull));
    } else if (reading.isComplete()) {
      JsonNode list =
          lists.stream()
              .filter(one -> !one.isEmpty())
              .findFirst()
              .orElse(MissingNode.getInstance());
      List<Turn> turns =
          Turns.of(
              record,
              list,
              field ->
                  doubts.accept(
                      "the field '%s' has no place in the conversation, and is left out. To keep it, add its text to a question or a message."
                          .formatted(field)));
      turns.stream()
          .filter(turn -> !ROLES.contains(turn.role()))
          .forEach(
              turn ->
                  doubts.accept(
                      "the role '%.40s' becomes a speaker of its own, which a chat never uses. The usual roles are system, user, assistant and tool."
                          .formatted(turn.role())));
      messages.accept(turns);
      return Optional.of(turns.stream().map(Turn::line).collect(Collectors.joining()));
    } else if (lists.isEmpty()) {
      return Optional.of(ofPair(record));
    }
    JsonNode list = lists.get(0);
    boolean isShareGpt = !list.isEmpty() && !list.path(0).hasNonNull("role");
    return Optional.of(
        (isShareGpt ? lines(SYSTEM, record, List.of(SYSTEM)) : "")
            + text(list, reading.isExtended()));
  }

  /** Turns the first doubt of each kind into a warning. */
  static Consumer<String> warningOnce(Supplier<String> place, Consumer<String> doubts) {
    Set<String> kinds = new HashSet<>();
    return doubt -> {
      if (kinds.add(doubt.substring(0, doubt.indexOf('\'')))) {
        doubts.accept(place.get() + ": " + doubt);
      }
    };
  }

  /** Whether a record has a question and its answer. */
  static boolean isPair(JsonNode record, Reading reading) {
    return reading.isComplete()
        ? Turns.isPair(record)
        : QUESTIONS.stream().anyMatch(record::has) && ANSWERS.stream().anyMatch(record::has);
  }

  /** Reads a pair as the extended formats do, on which stored runs depend. */
  private static String ofPair(JsonNode record) {
    StringBuilder text = new StringBuilder(lines(SYSTEM, record, List.of(SYSTEM)));
    for (JsonNode earlier : record.path("history")) {
      if (!earlier.path(0).isTextual() || !earlier.path(1).isTextual()) {
        throw new IllegalArgumentException(
            "the field 'history' must be a list of pairs, as in [[\"Hello\", \"Hi\"]].");
      }
      text.append(line(USER, earlier.get(0).asText()))
          .append(line(ASSISTANT, earlier.get(1).asText()));
    }
    String question = lines(USER, record, QUESTIONS);
    String input = first(record, INPUTS).map(field -> string(record, field)).orElse("");
    return text.append(question)
        .append(question.isEmpty() || input.isBlank() ? line(USER, input) : input.strip() + "\n")
        .append(lines(ASSISTANT, record, ANSWERS))
        .toString();
  }

  /** Writes the first of some fields, which has the words of a role or a list of messages. */
  private static String lines(String role, JsonNode record, List<String> fields) {
    return first(record, fields)
        .map(
            field ->
                record.get(field).isArray()
                    ? text(record.get(field), true)
                    : line(role, string(record, field)))
        .orElse("");
  }

  private static Optional<String> first(JsonNode record, List<String> fields) {
    return fields.stream().filter(record::hasNonNull).findFirst();
  }

  private static String string(JsonNode record, String field) {
    JsonNode value = record.get(field);
    if (value.isContainerNode()) {
      throw new IllegalArgumentException(
          "the JSON field '%s' is %s. It must be a string."
              .formatted(field, value.isArray() ? "a list" : "an object"));
    }
    return value.asText();
  }

  private static String line(String role, String said) {
    return new Turn(role, said.strip()).line();
  }

  private static String text(JsonNode messages, boolean isExtended) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < messages.size(); i++) {
      text.append(Turn.asWritten(messages.get(i), i + 1, isExtended).line());
    }
    return text.toString();
  }
}
