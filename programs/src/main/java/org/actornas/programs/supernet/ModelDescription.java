package org.actornas.programs.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.actornas.protocol.weights.BlockName;

/**
 * What a program says about its model. The store keeps the first one, and all others must equal it.
 *
 * @param weights the shape of each block of weights
 */
record ModelDescription(SortedMap<String, List<Integer>> weights, SortedMap<String, String> facts) {

  private static final JsonMapper JSON = new JsonMapper();

  /**
   * Reads the answer to {@code reset}.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static ModelDescription of(JsonNode answer) {
    SortedMap<String, List<Integer>> weights = new TreeMap<>();
    SortedMap<String, String> facts = new TreeMap<>();
    for (Map.Entry<String, JsonNode> block : answer.path("weights").properties()) {
      weights.put(name(block.getKey()).text(), shape(block.getKey(), block.getValue()));
    }
    if (weights.isEmpty()) {
      throw new IllegalArgumentException("its model has no weights");
    }
    for (Map.Entry<String, JsonNode> fact : answer.path("facts").properties()) {
      facts.put(
          fact.getKey(),
          fact.getValue().isTextual() ? fact.getValue().asText() : fact.getValue().toString());
    }
    return new ModelDescription(weights, facts);
  }

  /**
   * Checks the name that a program gives to a block.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static BlockName name(String text) {
    if (text.startsWith("nas:")) {
      throw new IllegalArgumentException("the name of block %s begins with nas:".formatted(text));
    }
    return new BlockName(text);
  }

  private static List<Integer> shape(String name, JsonNode written) {
    List<Integer> shape = new ArrayList<>();
    written.forEach(length -> shape.add(length.isInt() ? length.asInt() : -1));
    if (!written.isArray()
        || shape.stream().anyMatch(length -> length < 0)
        || product(shape) * Float.BYTES >= BlockBytes.MOST) {
      throw new IllegalArgumentException(
          "block %s has the shape %.100s: expected a list such as [16, 64], with less than 8 GB"
              .formatted(name, written));
    }
    return shape;
  }

  private static double product(List<Integer> shape) {
    return shape.stream().mapToDouble(length -> length).reduce(1, (a, b) -> a * b);
  }

  static ModelDescription ofBlock(float[] block) {
    ByteBuffer text = ByteBuffer.allocate((int) BlockBytes.size(block, true));
    BlockBytes.write(block, true, text::put);
    try {
      return of(JSON.readTree(text.array()));
    } catch (IOException e) {
      throw new UncheckedIOException("the store's description of the model is damaged", e);
    }
  }

  float[] toBlock() {
    JsonNode tree = JSON.valueToTree(this);
    ByteBuffer text = StandardCharsets.UTF_8.encode(tree.toString());
    return BlockBytes.read(
        text.remaining(),
        true,
        piece -> text.get(piece.array(), piece.arrayOffset(), piece.limit()));
  }

  boolean isState(BlockName name) {
    return !weights.containsKey(name.text());
  }

  List<Integer> shapeOf(BlockName name) {
    return Objects.requireNonNull(weights.get(name.text()));
  }

  long bytesOf(BlockName name) {
    return (long) (product(shapeOf(name)) * Float.BYTES);
  }

  /** The length of a row, such as one filter of a convolution. A vector is one row. */
  int columnsOf(BlockName name) {
    List<Integer> shape = shapeOf(name);
    return (int) product(shape.subList(shape.size() > 1 ? 1 : 0, shape.size()));
  }

  /** Names the first difference from the description of the search; empty if there is none. */
  Optional<String> differenceFrom(ModelDescription search) {
    return difference("block ", weights, search.weights)
        .or(() -> difference("", facts, search.facts));
  }

  private static Optional<String> difference(
      String kind, Map<String, ?> here, Map<String, ?> search) {
    return Stream.concat(here.keySet().stream(), search.keySet().stream())
        .filter(name -> !Objects.equals(here.get(name), search.get(name)))
        .findFirst()
        .map(
            name ->
                "%s'%.255s' is %.200s here, but %.200s in the search"
                    .formatted(
                        kind,
                        name,
                        Objects.toString(here.get(name), "missing"),
                        Objects.toString(search.get(name), "missing"))
                    .replaceAll("\\p{Cc}", " "));
  }
}
