package org.actornas.languagemodel.form;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.InvalidArchitectureException;

/**
 * The file dag.json of carpedm20/ENAS-pytorch. It maps each node to its successors, each as {@code
 * [number, name]}. A cell of two nodes:
 *
 * <pre>{@code
 * {
 *   "-1": [[0, "tanh"]],
 *   "-2": [[0, "tanh"]],
 *   "0": [[1, "ReLU"]],
 *   "1": [[2, "avg"]],
 *   "2": [[3, "h[t]"]]
 * }
 * }</pre>
 *
 * <p>Node -1 is the input, and node -2 is the previous state. In a cell of N nodes, node N averages
 * the leaves, and node N + 1 is the output.
 */
final class DagJson {
  private static final String AVERAGE = "avg";
  private static final String OUTPUT = "h[t]";

  private DagJson() {}

  /**
   * A successor of a node.
   *
   * @param name the name of the node's activation; {@code avg} for the mean and {@code h[t]} for
   *     the output. Names are case-insensitive in ENAS-pytorch
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"node", "name"})
  record Reader(int node, String name) {
    Reader {
      name = name.toLowerCase(Locale.ROOT);
    }

    static Reader of(RecurrentCell cell, int node) {
      return new Reader(node, cell.activation(node).label());
    }

    @Override
    public String toString() {
      return "[%d, \"%s\"]".formatted(node, name.equals("relu") ? "ReLU" : name);
    }
  }

  static String text(RecurrentCell cell) {
    return readers(cell).entrySet().stream()
        .map(entry -> "  \"%d\": %s".formatted(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining(",\n", "{\n", "\n}"));
  }

  private static Map<Integer, List<Reader>> readers(RecurrentCell cell) {
    Map<Integer, List<Reader>> readers = new LinkedHashMap<>();
    List<Reader> first = List.of(Reader.of(cell, 0));
    readers.put(-1, first);
    readers.put(-2, first);
    int nodes = cell.nodes();
    for (int parent = 0; parent < nodes; parent++) {
      int read = parent;
      List<Reader> those =
          IntStream.range(parent + 1, nodes)
              .filter(node -> cell.parent(node) == read)
              .mapToObj(node -> Reader.of(cell, node))
              .toList();
      readers.put(parent, those.isEmpty() ? List.of(new Reader(nodes, AVERAGE)) : those);
    }
    readers.put(nodes, List.of(new Reader(nodes + 1, OUTPUT)));
    return readers;
  }

  /** Parses a cell and checks that writing it back gives the same content. */
  static RecurrentCell parse(String text) {
    Map<Integer, List<Reader>> given = read(text);
    RecurrentCell cell = RecurrentCell.of(decisions(given));
    Map<Integer, List<Reader>> expected = readers(cell);
    Set<Integer> keys = new TreeSet<>(given.keySet());
    keys.addAll(expected.keySet());
    for (int key : keys) {
      List<Reader> found = given.getOrDefault(key, List.of());
      List<Reader> right = expected.getOrDefault(key, List.of());
      if (!found.equals(right)) {
        throw new InvalidArchitectureException(
            "key \"%d\" is %s, but should be %s: a node reads one earlier node, and avg is the mean of the nodes that no node reads"
                .formatted(key, found, right));
      }
    }
    return cell;
  }

  private static int[] decisions(Map<Integer, List<Reader>> readers) {
    int nodes =
        readers.values().stream()
            .flatMap(List::stream)
            .filter(reader -> reader.name().equals(AVERAGE))
            .mapToInt(Reader::node)
            .findFirst()
            .orElse(0);
    if (nodes < 1 || nodes > RecurrentCell.MAX_NODES) {
      throw new InvalidArchitectureException(
          "the leaves of N nodes should lead to [[N, \"avg\"]], with N from 1 to "
              + RecurrentCell.MAX_NODES);
    }
    int[] decisions = new int[2 * nodes - 1];
    readers.forEach(
        (parent, those) -> {
          for (Reader reader : those) {
            int node = reader.node();
            if (node >= 0 && node < nodes) {
              decisions[2 * node] = Activation.named(reader.name()).decision();
              if (node > 0) {
                decisions[2 * node - 1] = parent;
              }
            }
          }
        });
    return decisions;
  }

  private static Map<Integer, List<Reader>> read(String text) {
    try {
      Map<Integer, List<Reader>> readers =
          Optional.ofNullable(
                  ArchitectureJson.MAPPER.readValue(
                      text, new TypeReference<TreeMap<Integer, List<Reader>>>() {}))
              .orElseThrow(() -> new InvalidArchitectureException("a dag.json is not null"));
      readers.replaceAll(
          (node, those) -> those.stream().sorted(Comparator.comparingInt(Reader::node)).toList());
      return readers;
    } catch (JsonProcessingException e) {
      throw new InvalidArchitectureException(
          "not a dag.json at line %d, column %d: expected {\"-1\": [[0, \"tanh\"]], ...}"
              .formatted(e.getLocation().getLineNr(), e.getLocation().getColumnNr()),
          e);
    }
  }
}
