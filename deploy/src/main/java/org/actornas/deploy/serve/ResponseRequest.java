package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.text.corpus.Conversation;

/**
 * A checked request to {@code /v1/responses}.
 *
 * @param messages the conversation so far, without the instructions
 * @param chat the chat request with the same meaning
 */
record ResponseRequest(
    RequestBody body, List<JsonNode> messages, CompletionRequest chat, boolean stores) {
  private static final String INPUT = "input";
  private static final String PREVIOUS = "previous_response_id";
  private static final List<String> AS_IN_CHAT =
      List.of(
          "temperature",
          "top_p",
          "top_k",
          "presence_penalty",
          "frequency_penalty",
          "seed",
          "stop",
          "stream",
          "tools",
          "tool_choice");

  static ResponseRequest of(
      RequestBody body, ExportedModel model, RecentMessages recent, ServerOptions.Limits limits) {
    body.unsupported("text", value -> value.at("/format/type").asText("text").equals("text"));
    body.unsupported("background", value -> !value.asBoolean());
    body.unsupported("conversation", any -> false);
    List<JsonNode> messages = messages(body, recent, limits.bytes());
    ObjectNode chat = JsonNodeFactory.instance.objectNode();
    AS_IN_CHAT.forEach(name -> chat.set(name, body.json().get(name)));
    body.whole("max_output_tokens", 0, Integer.MAX_VALUE)
        .ifPresent(most -> chat.put("max_tokens", most));
    ArrayNode all = chat.putArray("messages").addAll(messages);
    try {
      var _ = Conversation.lastText(all);
    } catch (IllegalArgumentException e) {
      throw new RequestException(INPUT, "In 'input', " + e.getMessage());
    }
    if (body.has("instructions")) {
      all.insert(0, message("system", TextNode.valueOf(body.text("instructions"))));
    }
    return new ResponseRequest(
        body,
        messages,
        CompletionRequest.of(new RequestBody(chat), true, model, limits.tokens()),
        !body.has("store") || body.flag("store"));
  }

  private static List<JsonNode> messages(RequestBody body, RecentMessages recent, int most) {
    if (body.list(INPUT).isEmpty()) {
      throw body.wrong(INPUT, "a string, or a list of at least one message");
    }
    List<JsonNode> messages =
        new ArrayList<>(
            body.has(PREVIOUS) ? stored(recent, PREVIOUS, body.text(PREVIOUS)) : List.of());
    long length = RecentMessages.length(messages);
    for (JsonNode item : body.list(INPUT)) {
      List<JsonNode> more =
          switch (item.path("type").asText()) {
            case "item_reference" -> stored(recent, INPUT, item.path("id").asText());
            case "function_call", "reasoning" -> List.of();
            case "function_call_output" -> List.of(message("tool", item.path("output")));
            default -> List.of(item.isTextual() ? message("user", item) : item);
          };
      messages.addAll(more);
      length += RecentMessages.length(more);
      if (length > most) {
        throw new RequestException(
            413,
            "The conversation has more than %,d characters, which is the limit of this server (--max-request-bytes)."
                .formatted(most));
      }
    }
    return messages;
  }

  private static List<JsonNode> stored(RecentMessages recent, String parameter, String id) {
    return recent
        .find(id)
        .orElseThrow(
            () ->
                new RequestException(
                    parameter,
                    "'%s' names '%.60s', which this server does not remember. Send the earlier messages themselves."
                        .formatted(parameter, id)));
  }

  static JsonNode message(String role, JsonNode content) {
    return JsonNodeFactory.instance.objectNode().put("role", role).set("content", content);
  }
}
