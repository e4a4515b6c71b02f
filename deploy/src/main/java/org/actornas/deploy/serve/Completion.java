package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import org.actornas.deploy.serve.CompletionRequest.Input;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.ScoredText;
import org.actornas.languagemodel.inference.ScoredToken;
import org.actornas.languagemodel.inference.TextSampler;

/** Writes the texts of one request, and passes on its response or each of its chunks. */
final class Completion {
  private final ExportedModel model;
  private final CompletionRequest request;
  private final CompletionRequest.Reply reply;
  private final Consumer<ObjectNode> out;
  private final ObjectNode head;
  private final List<ObjectNode> finished = new ArrayList<>();
  private long written;

  Completion(
      ExportedModel model, String name, CompletionRequest request, Consumer<ObjectNode> out) {
    this.model = model;
    this.request = request;
    this.reply = request.reply();
    this.out = out;
    this.head =
        JsonNodeFactory.instance
            .objectNode()
            .put("id", (reply.isChat() ? "chatcmpl-" : "cmpl-") + UUID.randomUUID())
            .put(
                "object",
                !reply.isChat()
                    ? "text_completion"
                    : reply.streams() ? "chat.completion.chunk" : "chat.completion")
            .put("created", Instant.now().getEpochSecond())
            .put("model", name);
  }

  void write() {
    int index = 0;
    // With a seed, a prompt gets the text that it gets alone, and another one when it is repeated.
    Map<String, SplittableRandom> sources = new HashMap<>();
    for (Input input : request.inputs()) {
      TextSampler sampler = new TextSampler(model, input.request(), request.sampling());
      SplittableRandom random =
          sources.computeIfAbsent(input.request().prompt(), first -> request.random());
      List<ScoredToken> echo =
          reply.echoes()
              ? ScoredText.withAlternatives(model, input.tokens(), reply.alternatives().orElse(0))
              : List.of();
      int offset = reply.echoes() ? 0 : (int) input.request().prompt().codePoints().count();
      for (int i = 0; i < request.choices(); i++) {
        writeChoice(
            new ChoiceJson(reply, index++, offset),
            echo,
            sampler.begin(random, reply.alternatives().orElse(0)));
      }
    }
    if (!reply.streams() || reply.streamsUsage()) {
      long read = request.inputs().stream().mapToLong(one -> one.tokens().size()).sum();
      ObjectNode last = response(finished);
      last.putObject("usage")
          .put("prompt_tokens", read)
          .put("completion_tokens", written)
          .put("total_tokens", read + written);
      out.accept(last);
    }
  }

  private void writeChoice(ChoiceJson choice, List<ScoredToken> echo, TextSampler.Draft draft) {
    if (reply.isChat()
        && reply.streams()) { // OpenAI's client counts a token of the first chunk twice
      out.accept(response(List.of(choice.of(List.of(), null))));
    }
    List<ScoredToken> unsent = new ArrayList<>(echo);
    while (draft.hasNext()) {
      unsent.add(draft.next());
      if (reply.streams()) {
        out.accept(response(List.of(choice.of(unsent, null))));
        unsent.clear();
      }
    }
    TextSampler.Sample sample = draft.finish();
    written += sample.tokens();
    if (reply
        .echoes()) { // a client that scores its prompt drops as many entries as it has asked for
      unsent.addAll(draft.unwritten());
    }
    ObjectNode last = choice.of(unsent, sample.complete() ? "stop" : "length");
    if (reply.streams()) {
      out.accept(response(List.of(last)));
    } else {
      finished.add(last);
    }
  }

  private ObjectNode response(List<ObjectNode> choices) {
    ObjectNode response = head.deepCopy();
    response.putArray("choices").addAll(choices);
    return response;
  }
}
