package org.actornas.languagemodel.form;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;

/**
 * A cell and the form of its nodes, as in the file {@code architecture.json}:
 *
 * <pre>{@code
 * {
 *   "version" : 1,
 *   "nodes" : 3,
 *   "node" : "highway",
 *   "activations" : [ "tanh", "relu", "identity" ],
 *   "parents" : [ 0, 1 ],
 *   "decisions" : [ 0, 0, 1, 1, 2 ]
 * }
 * }</pre>
 *
 * <p>If the output of the cell is {@link CellOutput#ALL}, the file also has {@code "output" :
 * "all"}. {@code parents} contains the parents of nodes 1 to N-1. {@code decisions} contains the
 * same activations and parents again, in sampling order. A file is rejected if {@code decisions}
 * contradicts the other values.
 *
 * <p>Each {@link PartKind} adds a key, such as {@code "copying" : 1600}. An LSTM has {@code "lstm"
 * : true}, and only the nodes and decisions of its residual layer.
 */
public record ArchitectureJson(RecurrentCell architecture, NodeForm nodeForm) {
  private static final int VERSION = 1;

  /** An LSTM has no nodes but those of a residual layer, which are highway nodes. */
  public ArchitectureJson {
    nodeForm = architecture.parts().lstm() ? NodeForm.HIGHWAY : nodeForm;
  }

  /**
   * Rejects repeated keys, missing values, null, fractions instead of integers, and text after the
   * JSON value.
   */
  static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
          .defaultPrettyPrinter(
              new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")))
          .build();

  /** The text of the file. It ends with a line feed. */
  public String text() {
    try {
      return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(tree()) + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree of numbers and strings is always JSON", e);
    }
  }

  private record Keys(
      int version,
      int nodes,
      String node,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String output,
      List<String> activations,
      List<Integer> parents,
      List<Integer> decisions) {}

  private ObjectNode tree() {
    Parts parts = architecture.parts();
    int nodes = parts.hasCell() ? architecture.nodes() : 0;
    ObjectNode tree =
        MAPPER.valueToTree(
            new Keys(
                VERSION,
                nodes,
                nodeForm.label(),
                architecture.output() == CellOutput.LEAVES ? "" : architecture.output().label(),
                IntStream.range(0, nodes)
                    .mapToObj(node -> architecture.activation(node).label())
                    .toList(),
                IntStream.range(1, nodes).mapToObj(architecture::parent).toList(),
                IntStream.range(0, 2 * nodes - 1)
                    .mapToObj(architecture.architecture()::decision)
                    .toList()));
    if (parts.lstm()) {
      tree.put(Parts.LSTM, true);
    }
    parts
        .sizes()
        .forEach((part, size) -> tree.set(part.label(), MAPPER.valueToTree(part.json(size))));
    return tree;
  }

  /**
   * Reads the file's text.
   *
   * @throws InvalidArchitectureException if the file is invalid. The message names the invalid key
   *     and says what was expected
   */
  public static ArchitectureJson parse(String text) {
    JsonNode file;
    try {
      file = MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      throw new InvalidArchitectureException("not JSON: " + fault(e), e);
    }
    int[] decisions =
        StreamSupport.stream(file.path("decisions").spliterator(), false)
            .mapToInt(decision -> decision.asInt(-1))
            .toArray();
    Map<PartKind, Integer> sizes = new EnumMap<>(PartKind.class);
    for (PartKind part : PartKind.values()) {
      sizes.put(part, part.read(file.path(part.label())));
    }
    Parts parts = new Parts(file.path(Parts.LSTM).asBoolean(), sizes);
    ArchitectureJson read =
        new ArchitectureJson(
            !parts.hasCell()
                ? RecurrentCell.lstm(parts)
                : new RecurrentCell(
                    Architecture.of(decisions),
                    file.path("output").asText("leaves").equals("leaves")
                        ? CellOutput.LEAVES
                        : CellOutput.ALL,
                    parts),
            file.path("node").asText().equals(NodeForm.PLAIN.label())
                ? NodeForm.PLAIN
                : NodeForm.HIGHWAY);
    read.requireSame(file);
    return read;
  }

  /** Describes a syntax error and its place, without the parser's remarks on its own settings. */
  private static String fault(JsonProcessingException e) {
    String fault =
        e.getOriginalMessage()
            .replaceFirst("(?s)(: enable `| \\((start marker|for \\w+ starting)).*", "");
    return e.getLocation() == null
        ? fault
        : "line %d: %s".formatted(e.getLocation().getLineNr(), fault);
  }

  /**
   * Checks that a file is consistent: serializing its decisions again must reproduce its other
   * values.
   */
  private void requireSame(JsonNode file) {
    ObjectNode expected = tree();
    Set<String> keys = new LinkedHashSet<>();
    file.fieldNames().forEachRemaining(keys::add);
    expected.fieldNames().forEachRemaining(keys::add);
    for (String key : keys) {
      if (!file.path(key).equals(expected.path(key))) {
        throw new InvalidArchitectureException(
            "'%s' is %s, but should be %s"
                .formatted(key, shown(file.path(key)), shown(expected.path(key))));
      }
    }
  }

  private static String shown(JsonNode value) {
    return value.isMissingNode() ? "missing" : value.toString();
  }
}
