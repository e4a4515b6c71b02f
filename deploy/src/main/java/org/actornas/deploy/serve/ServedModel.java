package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.LineScores;
import org.actornas.languagemodel.inference.ScoredText;
import org.actornas.languagemodel.inference.TextScore;
import org.actornas.languagemodel.inference.WordSearch;

/** Turns the body of each request into the work that answers it. It knows nothing of HTTP. */
final class ServedModel {
  /** How a job answers. */
  enum Delivery {
    WHOLE,
    /** Events without a name, and then {@code [DONE]}. */
    CHUNKS,
    /** Events that are named after their {@code type}. */
    EVENTS
  }

  /**
   * The work for a request that has been checked. It passes the response, or each event, to its
   * consumer.
   */
  record Job(Delivery delivery, Consumer<Consumer<ObjectNode>> work) {}

  private static final int REMEMBERED_CHARACTERS = 4_000_000;

  private final RecentMessages recent = new RecentMessages(REMEMBERED_CHARACTERS);
  private final ExportedModel model;
  private final String name;
  private final ServerOptions.Limits limits;
  private final long loaded = Instant.now().getEpochSecond();

  ServedModel(ExportedModel model, String name, ServerOptions.Limits limits) {
    this.model = model;
    this.name = name;
    this.limits = limits;
  }

  ObjectNode list() {
    ObjectNode list = JsonNodeFactory.instance.objectNode().put("object", "list");
    list.putArray("data").add(describe(name));
    return list;
  }

  ObjectNode describe(String wanted) {
    if (!wanted.equals(name)) {
      throw new RequestException(
          404, "There is no model '%s'. This server has only '%s'.".formatted(wanted, name));
    }
    return JsonNodeFactory.instance
        .objectNode()
        .put("id", name)
        .put("object", "model")
        .put("created", loaded)
        .put("owned_by", "actor-nas")
        .put("conversations", model.lexicon().conventions().conversations())
        .put("temperature", model.temperature())
        .put("max_tokens", limits.tokens());
  }

  Job completion(RequestBody body, boolean isChat) {
    CompletionRequest request = CompletionRequest.of(body, isChat, model, limits.tokens());
    return new Job(
        request.reply().streams() ? Delivery.CHUNKS : Delivery.WHOLE,
        out -> new Completion(model, name, request, out).write());
  }

  Job response(RequestBody body) {
    ResponseRequest request = ResponseRequest.of(body, model, recent, limits);
    return new Job(
        request.chat().reply().streams() ? Delivery.EVENTS : Delivery.WHOLE,
        out -> new ResponseWriter(name, request, out).write(model, recent));
  }

  Job score(RequestBody body) {
    String text = body.text("text");
    boolean perToken = body.flag("per_token");
    boolean perLine = body.flag("per_line");
    List<String> lines = perLine ? LineScores.split(text) : List.of();
    long entries = (long) lines.size() + (perToken ? model.lexicon().promptTokens(text).size() : 0);
    if (entries > limits.tokens()) {
      throw new RequestException(
          "text",
          "The response would list %,d lines and tokens, but this server allows %,d (--max-tokens). Send a shorter text."
              .formatted(entries, limits.tokens()));
    }
    return perLine
        ? new Job(Delivery.WHOLE, out -> out.accept(lines(lines, perToken)))
        : new Job(
            Delivery.WHOLE,
            out -> out.accept(ScoredText.of(model, text).json("summary", perToken)));
  }

  private ObjectNode lines(List<String> lines, boolean perToken) {
    List<ScoredText> scores = LineScores.of(model, lines);
    ObjectNode summary =
        scores.stream()
            .map(ScoredText::total)
            .reduce(TextScore.EMPTY, TextScore::plus)
            .json("summary");
    ArrayNode list = summary.putArray("lines");
    for (int i = 0; i < lines.size(); i++) {
      list.add(scores.get(i).lineJson(i + 1, lines.get(i), perToken));
    }
    return summary;
  }

  Job words(RequestBody body) {
    String prefix = body.text("prefix");
    int count = body.whole("n", 1, WordSearch.MOST).orElse(5);
    return new Job(
        Delivery.WHOLE,
        out -> {
          ObjectNode response = JsonNodeFactory.instance.objectNode();
          ArrayNode words = response.putArray("words");
          WordSearch.complete(model, prefix, count)
              .forEach(
                  one ->
                      words
                          .addObject()
                          .put("word", one.word())
                          .put("completion", one.completion())
                          .put("log_probability", one.logProbability()));
          out.accept(response);
        });
  }
}
