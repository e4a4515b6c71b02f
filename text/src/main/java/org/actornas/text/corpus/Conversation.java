package org.actornas.text.corpus;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a conversation as text. Each message begins a line with its role, as in "User: Hello". */
public final class Conversation {
  private static final String MESSAGES = "messages";
  private static final String SYSTEM = "system";
  private static final String USER = "user";
  private static final String ASSISTANT = "assistant";
  private static final List<String> ROLES = List.of(SYSTEM, "developer", USER, ASSISTANT, "tool");

  /** The speakers and the types of parts that stand for the call of a tool. */
  private static final Set<String> CALLS = Set.of("function_call", "tool_call", "tool_use");

  private static final List<String> LISTS = List.of(MESSAGES, "conversations", "conversation");
  private static final List<String> QUESTIONS = List.of("instruction", "prompt");
  private static final List<String> INPUTS = List.of("input", "context");
  private static final List<String> ANSWERS = List.of("output", "completion", "response");

  /** The fields of a record that may belong to a conversation. */
  static final Set<String> FIELDS =
      Stream.of(LISTS, QUESTIONS, INPUTS, ANSWERS, List.of(SYSTEM, "history"))
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableSet());

  /** Begins an answer. */
  static final String ANSWER = "\nAssistant: ";

  /** The texts that begin the message after an answer. */
  public static final List<String> AFTER_ANSWER =
      List.of("\nUser:", "\nSystem:", "\nTool:", "\nAssistant:");

  private record Turn(String role, String said) {
    /** The line of this message; empty if it has no text. */
    String line() {
      return said.isEmpty()
          ? ""
          : role.substring(0, 1).toUpperCase(Locale.ROOT)
              + role.substring(1).toLowerCase(Locale.ROOT)
              + ": "
              + said
              + (said.endsWith("\n") ? "" : "\n");
    }
  }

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
    if (!messages.isArray() || messages.isEmpty()) {
      throw new IllegalArgumentException("messages must be a list with at least one message.");
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < messages.size(); i++) {
      Turn turn = turn(messages.get(i), i + 1, true);
      String role = messages.get(i).path("role").asText();
      if (!ROLES.contains(role)) {
        throw new IllegalArgumentException(
            "message %d has the role '%s'. It must be one of %s."
                .formatted(i + 1, role, String.join(", ", ROLES)));
      }
      text.append(line(turn.role(), turn.said()));
    }
    return text.isEmpty() ? prompt("", "") : text.toString().stripTrailing() + ANSWER;
  }

  /**
   * Returns the text of a record's conversation; empty if it has none. A message without text, such
   * as the call of a tool, is left out.
   *
   * @throws IllegalArgumentException if a message or a field has the wrong form
   */
  static Optional<String> of(JsonNode record, Reading reading) {
    boolean readsAll = reading.readsAllConversations();
    for (String field : Stream.concat(Stream.of(reading.textField()), LISTS.stream()).toList()) {
      JsonNode list = record.path(field);
      if (list.isArray()
          && (readsAll || field.equals(MESSAGES) || field.equals(reading.textField()))) {
        boolean isShareGpt = !list.isEmpty() && !list.path(0).hasNonNull("role");
        return Optional.of(
            (isShareGpt ? lines(SYSTEM, record, List.of(SYSTEM)) : "")
                + text(list, reading.isExtended()));
      }
    }
    return readsAll && isPair(record)
        ? Optional.of(ofPair(record))
        : Optional.of("")
            .filter(any -> readsAll && LISTS.stream().map(record::path).anyMatch(JsonNode::isNull));
  }

  /**
   * Whether a record has a question and an answer, as Alpaca has them, or a prompt and its
   * completion.
   */
  static boolean isPair(JsonNode record) {
    return QUESTIONS.stream().anyMatch(record::has) && ANSWERS.stream().anyMatch(record::has);
  }

  static String ofPair(JsonNode record) {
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
      text.append(turn(messages.get(i), i + 1, isExtended).line());
    }
    return text.toString();
  }

  private static Turn turn(JsonNode message, int number, boolean isExtended) {
    boolean isShareGpt = isExtended && !message.hasNonNull("role");
    JsonNode speaker = message.path(isShareGpt ? "from" : "role");
    String role = speaker.isTextual() ? speaker.asText() : "";
    JsonNode content = message.path(isShareGpt ? "value" : "content");
    boolean hasCall = message.has("tool_calls") || (isExtended && message.has("function_call"));
    boolean isOnlyCall =
        CALLS.contains(role)
            || CALLS.contains(message.path("type").asText())
            || (hasCall && content.isTextual() && content.asText().isBlank());
    if (isExtended && isOnlyCall) {
      return new Turn(role, "");
    }
    boolean isCall = content.isNull() || (content.isMissingNode() && hasCall);
    if (role.isEmpty() || !(content.isTextual() || content.isArray() || isCall)) {
      throw new IllegalArgumentException(
          "message %d has no %s. A message looks like {\"role\": \"user\", \"content\": \"Hello\"}."
              .formatted(number, role.isEmpty() ? "role" : "content with text"));
    }
    return new Turn(
        isShareGpt || (isExtended && role.equals("developer")) ? standardRole(role) : role,
        content.isTextual()
            ? content.asText()
            : String.join("\n", isExtended ? texts(content) : content.findValuesAsText("text")));
  }

  private static String standardRole(String speaker) {
    return switch (speaker.strip().toLowerCase(Locale.ROOT)) {
      case "human" -> USER;
      case "gpt", "chatgpt", "bard", "bing", "bot", "model" -> ASSISTANT;
      case "developer" -> SYSTEM;
      case "observation", "function", "function_response" -> "tool";
      default -> speaker;
    };
  }

  /** The texts of a message's parts. The result of a tool may have parts of its own. */
  private static List<String> texts(JsonNode parts) {
    List<String> texts = new ArrayList<>();
    for (JsonNode part : parts.isTextual() ? List.of(parts) : parts) {
      String type = part.path("type").asText();
      JsonNode text = part.isTextual() ? part : part.path("text");
      if (type.equals("tool_result")) {
        texts.addAll(texts(part.path("content")));
      } else if (text.isTextual() && !text.asText().isEmpty() && !CALLS.contains(type)) {
        texts.add(text.asText());
      }
    }
    return texts;
  }
}
