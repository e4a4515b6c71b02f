package org.actornas.text.corpus;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;

/** Writes a conversation as text. Each message begins a line with its role, as in "User: Hello". */
public final class Conversation {
  /** The field of a JSON record that has its messages. */
  static final String FIELD = "messages";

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
   * Returns the text of a list of messages. A message without text, such as the call of a tool, is
   * left out.
   *
   * @throws IllegalArgumentException if an element is no message
   */
  static String text(JsonNode messages) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < messages.size(); i++) {
      JsonNode message = messages.get(i);
      String role = message.path("role").isTextual() ? message.path("role").asText() : "";
      JsonNode content = message.path("content");
      boolean isCall = content.isNull() || (content.isMissingNode() && message.has("tool_calls"));
      if (role.isEmpty() || !(content.isTextual() || content.isArray() || isCall)) {
        throw new IllegalArgumentException(
            "message %d has no %s. A message looks like {\"role\": \"user\", \"content\": \"Hello\"}."
                .formatted(i + 1, role.isEmpty() ? "role" : "content with text"));
      }
      String said =
          content.isTextual()
              ? content.asText()
              : String.join("\n", content.findValuesAsText("text"));
      if (!said.isEmpty()) {
        text.append(role.substring(0, 1).toUpperCase(Locale.ROOT))
            .append(role.substring(1).toLowerCase(Locale.ROOT))
            .append(": ")
            .append(said)
            .append(said.endsWith("\n") ? "" : "\n");
      }
    }
    return text.toString();
  }
}
