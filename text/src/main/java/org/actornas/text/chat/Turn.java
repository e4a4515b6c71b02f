package org.actornas.text.chat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One message of a conversation. That of a tool's call has no text. */
public record Turn(String role, String said) {
  public static final String SYSTEM = "system";
  public static final String USER = "user";
  public static final String ASSISTANT = "assistant";

  /** The speakers and the types of parts that stand for the call of a tool. */
  private static final Set<String> CALLS = Set.of("function_call", "tool_call", "tool_use");

  private static final Map<String, String> NAMES_OF_SHARE_GPT =
      named(
          Map.of(),
          Map.of(
              USER,
              List.of("human"),
              ASSISTANT,
              List.of("gpt", "chatgpt", "bard", "bing", "bot", "model"),
              SYSTEM,
              List.of("developer"),
              "tool",
              List.of("observation", "function", "function_response")));

  /** The standard role for each other name, in lower case. */
  public static final Map<String, String> OTHER_NAMES =
      named(
          NAMES_OF_SHARE_GPT,
          Map.of(USER, List.of("prompter"), ASSISTANT, List.of("ai", "chatbot")));

  private static Map<String, String> named(
      Map<String, String> known, Map<String, List<String>> more) {
    Map<String, String> roles = new TreeMap<>(known);
    more.forEach((role, names) -> names.forEach(name -> roles.put(name, role)));
    return Collections.unmodifiableMap(roles);
  }

  /** The line of this message; empty if it has no text. */
  public String line() {
    return said.isEmpty()
        ? ""
        : role.substring(0, 1).toUpperCase(Locale.ROOT)
            + role.substring(1).toLowerCase(Locale.ROOT)
            + ": "
            + said
            + (said.endsWith("\n") ? "" : "\n");
  }

  /**
   * Reads a message in the form of OpenAI or ShareGPT, and gives its role the standard name.
   *
   * @throws IllegalArgumentException if it lacks a role or a content
   */
  public static Turn of(JsonNode message, int number) {
    Turn written = asWritten(message, number, true);
    String role = written.role.strip().toLowerCase(Locale.ROOT);
    return new Turn(
        role.isEmpty() ? written.role : OTHER_NAMES.getOrDefault(role, role), written.said);
  }

  /** Reads a message by the rules of stored runs, which leave some roles as they are. */
  public static Turn asWritten(JsonNode message, int number, boolean isExtended) {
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
    return NAMES_OF_SHARE_GPT.getOrDefault(speaker.strip().toLowerCase(Locale.ROOT), speaker);
  }

  /** The texts of a message's parts. The result of a tool may have parts of its own. */
  static List<String> texts(JsonNode parts) {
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
