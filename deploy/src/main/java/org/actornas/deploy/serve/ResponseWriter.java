package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.TextSampler;

/**
 * Writes the text for a {@link ResponseRequest}, and passes on the response or each of its events.
 */
final class ResponseWriter {
  private static final String STATUS = "status";

  private final ResponseRequest request;
  private final Consumer<ObjectNode> out;

  // The response has one item, which has one part.
  private final ObjectNode response = object().put("id", "resp_" + UUID.randomUUID());
  private final ObjectNode item = object().put("id", "msg_" + UUID.randomUUID());
  private final ObjectNode part = object().put("type", "output_text").put("text", "");
  private int events;

  ResponseWriter(String model, ResponseRequest request, Consumer<ObjectNode> out) {
    this.request = request;
    this.out = out;
    response
        .put("object", "response")
        .put("created_at", Instant.now().getEpochSecond())
        .put("model", model)
        .put(STATUS, "in_progress")
        .putNull("error")
        .putNull("incomplete_details")
        .put("temperature", request.chat().sampling().temperature())
        .put("top_p", request.chat().sampling().topP())
        .put("parallel_tool_calls", false)
        .put("tool_choice", "none");
    List.of("instructions", "max_output_tokens", "metadata", "previous_response_id")
        .forEach(name -> response.set(name, request.body().json().get(name)));
    List.of("tools", "output").forEach(response::putArray);
    item.put("type", "message")
        .put("role", "assistant")
        .put(STATUS, "in_progress")
        .putArray("content");
    List.of("annotations", "logprobs").forEach(part::putArray);
  }

  void write(ExportedModel model, RecentMessages recent) {
    send("created", object().set("response", response));
    send("in_progress", object().set("response", response));
    send("output_item.added", ofItem().set("item", item));
    send("content_part.added", ofPart().set("part", part));
    CompletionRequest chat = request.chat();
    CompletionRequest.Input input = chat.inputs().get(0);
    TextSampler.Draft draft =
        new TextSampler(model, input.request(), chat.sampling()).begin(chat.random(), 0);
    draft.forEachRemaining(token -> send("output_text.delta", ofText().put("delta", token.text())));
    complete(draft.finish(), input.tokens().size());
    if (request.stores()) {
      JsonNode answer = ResponseRequest.message("assistant", part.get("text"));
      recent.add(item.get("id").asText(), List.of(answer));
      recent.add(
          response.get("id").asText(),
          Stream.concat(request.messages().stream(), Stream.of(answer)).toList());
    }
    send("output_text.done", ofText().set("text", part.get("text")));
    send("content_part.done", ofPart().set("part", part));
    send("output_item.done", ofItem().set("item", item));
    send(response.get(STATUS).asText(), object().set("response", response));
    if (!chat.reply().streams()) {
      out.accept(response);
    }
  }

  private void complete(TextSampler.Sample sample, long read) {
    String status = sample.complete() ? "completed" : "incomplete";
    item.put(STATUS, status).putArray("content").add(part.put("text", sample.added()));
    response.put(STATUS, status).putArray("output").add(item);
    if (!sample.complete()) {
      response.putObject("incomplete_details").put("reason", "max_output_tokens");
    }
    ObjectNode usage =
        response
            .putObject("usage")
            .put("input_tokens", read)
            .put("output_tokens", sample.tokens())
            .put("total_tokens", read + sample.tokens());
    usage.putObject("input_tokens_details").put("cached_tokens", 0).put("cache_write_tokens", 0);
    usage.putObject("output_tokens_details").put("reasoning_tokens", 0);
  }

  private void send(String type, ObjectNode event) {
    if (request.chat().reply().streams()) {
      out.accept(
          object()
              .put("type", "response." + type)
              .put("sequence_number", events++)
              .setAll(event.deepCopy()));
    }
  }

  private ObjectNode ofText() {
    return ofPart().set("logprobs", part.get("logprobs"));
  }

  private ObjectNode ofPart() {
    return ofItem().put("content_index", 0).set("item_id", item.get("id"));
  }

  private static ObjectNode ofItem() {
    return object().put("output_index", 0);
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
