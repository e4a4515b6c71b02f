package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.recurrent.inference.ExportedModel;
import org.actornas.recurrent.inference.LineScores;
import org.actornas.recurrent.inference.ScoredText;
import org.actornas.recurrent.inference.TextScore;
import org.actornas.recurrent.inference.WordSearch;

/** Turns the body of each request into the work that answers it. It knows nothing of HTTP. */
final class ServedModel {
  /**
   * The work for a request that has been checked.
   *
   * @param streams whether it passes any number of chunks to its consumer, and not one response
   */
  record Job(boolean streams, Consumer<Consumer<ObjectNode>> work) {}

  private final ExportedModel model;
  private final String name;
  private final int maxTokens;
  private final long loaded = Instant.now().getEpochSecond();

  ServedModel(ExportedModel model, String name, int maxTokens) {
    this.model = model;
    this.name = name;
    this.maxTokens = maxTokens;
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
        .put("max_tokens", maxTokens);
  }

  Job completion(RequestBody body, boolean isChat) {
    CompletionRequest request = CompletionRequest.of(body, isChat, model, maxTokens);
    return new Job(
        request.reply().streams(), out -> new Completion(model, name, request, out).write());
  }

  Job score(RequestBody body) {
    String text = body.text("text");
    boolean perToken = body.flag("per_token");
    boolean perLine = body.flag("per_line");
    List<String> lines = perLine ? LineScores.split(text) : List.of();
    long entries = (long) lines.size() + (perToken ? model.lexicon().promptTokens(text).size() : 0);
    if (entries > maxTokens) {
      throw new RequestException(
          "text",
          "The response would list %,d lines and tokens, but this server allows %,d (--max-tokens). Send a shorter text."
              .formatted(entries, maxTokens));
    }
    return perLine
        ? new Job(false, out -> out.accept(lines(lines, perToken)))
        : new Job(false, out -> out.accept(ScoredText.of(model, text).json("summary", perToken)));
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
        false,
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
