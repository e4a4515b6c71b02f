package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.Sampling;
import org.actornas.languagemodel.inference.TextSampler;
import org.actornas.languagemodel.inference.TextSampler.Request;
import org.actornas.text.corpus.Conversation;
import org.actornas.text.corpus.Lexicon;

/**
 * A checked request for completions of either kind.
 *
 * @param choices the number of texts for each prompt
 */
record CompletionRequest(
    List<Input> inputs, int choices, Sampling sampling, Optional<Long> seed, Reply reply) {
  private static final int USUAL_TOKENS = 16;
  private static final int MOST_CHOICES = 128;
  private static final int MOST_ALTERNATIVES = 20;
  private static final int MOST_PENALTY = 2;
  private static final int MOST_STOPS = 16;
  private static final int LONGEST_STOP = 1000;

  /** What to write for one prompt, and the tokens of that prompt. */
  record Input(Request request, List<String> tokens) {
    Input within(long most) {
      return new Input(
          new Request(
              request.unit(), request.prompt(), Math.min(most, request.most()), request.stops()),
          tokens);
    }
  }

  /**
   * The form of the response.
   *
   * @param alternatives the number of top log probabilities; empty for no log probabilities at all
   */
  record Reply(
      boolean isChat,
      boolean echoes,
      Optional<Integer> alternatives,
      boolean streams,
      boolean streamsUsage) {}

  /**
   * Reads the body of a request.
   *
   * @param limit the most tokens of all texts in the response
   */
  static CompletionRequest of(RequestBody body, boolean isChat, ExportedModel model, int limit) {
    int choices = body.whole("n", 1, MOST_CHOICES).orElse(1);
    rejectUnsupported(body, choices);
    String length = body.has("max_completion_tokens") ? "max_completion_tokens" : "max_tokens";
    int most =
        body.whole(length, 0, Integer.MAX_VALUE)
            .orElse(isChat ? TextSampler.DOCUMENT_LENGTH : USUAL_TOKENS);
    List<Input> inputs =
        isChat ? List.of(conversation(body, model.lexicon(), most)) : prompts(body, model, most);
    Reply reply =
        new Reply(
            isChat,
            !isChat && body.flag("echo"),
            alternatives(body, isChat),
            body.flag("stream"),
            new RequestBody(body.json().path("stream_options")).flag("include_usage"));
    long echoed = reply.echoes() ? inputs.stream().mapToLong(one -> one.tokens().size()).sum() : 0;
    long least = choices * Math.max(inputs.size(), echoed + (most > 0 ? inputs.size() : 0));
    if (least > limit) {
      throw new RequestException(
          length,
          "The response would have at least %,d tokens in all, but this server allows %,d (--max-tokens). Ask for fewer or shorter texts."
              .formatted(least, limit));
    }
    long each = (limit / choices - echoed) / inputs.size();
    return new CompletionRequest(
        inputs.stream().map(one -> one.within(each)).toList(),
        choices,
        sampling(body, model),
        body.whole("seed"),
        reply);
  }

  /** Returns new random numbers, which are always the same if the request has a seed. */
  SplittableRandom random() {
    return seed.map(SplittableRandom::new).orElseGet(SplittableRandom::new);
  }

  private static Sampling sampling(RequestBody body, ExportedModel model) {
    return new Sampling(
        body.number("temperature", 0, 100).orElse(model.temperature()),
        body.number("top_p", 0, 1).orElse(1.0),
        false,
        Sampling.USUAL_REMEMBERED,
        Math.max(0, body.whole("top_k", -1, Integer.MAX_VALUE).orElse(0)),
        new Sampling.Penalty(
            body.number("presence_penalty", -MOST_PENALTY, MOST_PENALTY).orElse(0.0),
            body.number("frequency_penalty", -MOST_PENALTY, MOST_PENALTY).orElse(0.0)));
  }

  private static void rejectUnsupported(RequestBody body, int choices) {
    for (String name : List.of("logit_bias", "suffix")) {
      body.unsupported(name, value -> value.isEmpty() && value.asText().isEmpty());
    }
    boolean hasTools = !body.list("tools").isEmpty() || !body.list("functions").isEmpty();
    for (String name : List.of("tool_choice", "function_call")) {
      if (hasTools && body.has(name) && !body.json().get(name).asText().matches("auto|none")) {
        throw body.wrong(name, "auto or none, because this model cannot call a tool");
      }
    }
    body.unsupported("best_of", value -> value.asInt() == 1 || value.asInt() == choices);
    body.unsupported("response_format", value -> value.path("type").asText().equals("text"));
  }

  private static Optional<Integer> alternatives(RequestBody body, boolean isChat) {
    if (!isChat) {
      return body.whole("logprobs", 0, MOST_ALTERNATIVES);
    }
    int count = body.whole("top_logprobs", 0, MOST_ALTERNATIVES).orElse(0);
    if (count > 0 && !body.flag("logprobs")) {
      throw body.wrong("logprobs", "true if 'top_logprobs' is given");
    }
    return body.flag("logprobs") ? Optional.of(count) : Optional.empty();
  }

  private static List<String> stops(RequestBody body) {
    List<JsonNode> stops = body.list("stop");
    if (stops.size() > MOST_STOPS
        || !stops.stream()
            .allMatch(one -> one.isTextual() && one.asText().length() <= LONGEST_STOP)) {
      throw body.wrong(
          "stop",
          "a string of up to %,d characters, or a list of up to %d such strings"
              .formatted(LONGEST_STOP, MOST_STOPS));
    }
    return stops.stream().map(JsonNode::asText).filter(one -> !one.isEmpty()).toList();
  }

  private static Input conversation(RequestBody body, Lexicon lexicon, int most) {
    JsonNode messages = body.json().path("messages");
    if (!messages.isArray() || messages.isEmpty()) {
      throw body.wrong("messages", "a list of at least one message");
    }
    try {
      boolean chats = lexicon.conventions().conversations();
      String prompt = chats ? Conversation.prompt(messages) : Conversation.lastText(messages);
      return new Input(
          new Request(
              chats ? TextSampler.Unit.ANSWER : TextSampler.Unit.REPLY, prompt, most, stops(body)),
          lexicon.promptTokens(prompt));
    } catch (IllegalArgumentException e) {
      throw new RequestException("messages", "In 'messages', " + e.getMessage());
    }
  }

  private static List<Input> prompts(RequestBody body, ExportedModel model, int most) {
    Lexicon lexicon = model.lexicon();
    int size = lexicon.vocabulary().size();
    JsonNode given = body.json().path("prompt");
    List<JsonNode> prompts = given.path(0).isNumber() ? List.of(given) : body.list("prompt");
    if (prompts.isEmpty()
        || !prompts.stream()
            .allMatch(
                one ->
                    one.isTextual()
                        || (one.isArray()
                            && one.valueStream()
                                .allMatch(
                                    id -> id.isInt() && id.asInt() >= 0 && id.asInt() < size)))) {
      throw body.wrong(
          "prompt", "a string, a list of token ids below %,d, or a list of either".formatted(size));
    }
    List<String> stops = stops(body);
    List<Input> inputs = new ArrayList<>();
    for (JsonNode one : prompts) {
      List<String> tokens =
          one.isTextual()
              ? lexicon.promptTokens(model.normalized(one.asText()))
              : one.valueStream().map(id -> lexicon.vocabulary().word(id.asInt())).toList();
      // an echo of words has lost the white space of its prompt
      boolean isVerbatim = one.isTextual() && (lexicon.reading().isRaw() || !body.flag("echo"));
      inputs.add(
          new Input(
              new Request(
                  TextSampler.Unit.COMPLETION,
                  isVerbatim ? one.asText() : lexicon.text(tokens),
                  most,
                  stops),
              tokens));
    }
    return inputs;
  }
}
