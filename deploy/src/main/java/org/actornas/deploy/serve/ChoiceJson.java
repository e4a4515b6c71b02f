package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.actornas.languagemodel.inference.ScoredToken;
import org.jspecify.annotations.Nullable;

/** Writes one of the {@code choices} of a response, whole or in pieces. */
final class ChoiceJson {
  private final CompletionRequest.Reply reply;
  private final int index;
  private int offset;
  private boolean hasBegun;

  /**
   * @param offset the number of characters before the first token
   */
  ChoiceJson(CompletionRequest.Reply reply, int index, int offset) {
    this.reply = reply;
    this.index = index;
    this.offset = offset;
  }

  /**
   * Returns the JSON of some further tokens.
   *
   * @param finishReason null unless these are the last ones
   */
  ObjectNode of(List<ScoredToken> tokens, @Nullable String finishReason) {
    ObjectNode choice = JsonNodeFactory.instance.objectNode().put("index", index);
    String text = tokens.stream().map(ScoredToken::text).collect(Collectors.joining());
    if (reply.isChat()) {
      ObjectNode message = choice.putObject(reply.streams() ? "delta" : "message");
      if (!hasBegun) {
        message.put("role", "assistant").putNull("refusal");
      }
      message.put("content", text);
    } else {
      choice.put("text", text);
    }
    hasBegun = true;
    if (reply.alternatives().isEmpty()) {
      choice.putNull("logprobs");
    } else if (reply.isChat()) {
      addRows(choice.putObject("logprobs").putNull("refusal").putArray("content"), tokens);
    } else {
      addColumns(choice.putObject("logprobs"), tokens);
    }
    return choice.put("finish_reason", finishReason);
  }

  private static void addRows(ArrayNode rows, List<ScoredToken> tokens) {
    for (ScoredToken token : tokens) {
      ArrayNode best = addRow(rows, token).putArray("top_logprobs");
      token.alternatives().forEach(other -> addRow(best, other));
    }
  }

  private static ObjectNode addRow(ArrayNode rows, ScoredToken token) {
    ObjectNode row =
        rows.addObject().put("token", token.text()).put("logprob", token.logProbability());
    ArrayNode bytes = row.putArray("bytes");
    for (byte one : token.text().getBytes(StandardCharsets.UTF_8)) {
      bytes.add(Byte.toUnsignedInt(one));
    }
    return row;
  }

  private void addColumns(ObjectNode columns, List<ScoredToken> tokens) {
    ArrayNode texts = columns.putArray("tokens");
    ArrayNode scores = columns.putArray("token_logprobs");
    ArrayNode tops = columns.putArray("top_logprobs");
    ArrayNode offsets = columns.putArray("text_offset");
    for (ScoredToken token : tokens) {
      texts.add(token.text());
      scores.add(token.logProbability());
      ObjectNode best = tops.addObject();
      token.alternatives().forEach(other -> best.put(other.text(), other.logProbability()));
      best.putIfAbsent(token.text(), best.numberNode(token.logProbability()));
      offsets.add(offset);
      offset += token.text().codePointCount(0, token.text().length());
    }
  }
}
