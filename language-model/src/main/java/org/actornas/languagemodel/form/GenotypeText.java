package org.actornas.languagemodel.form;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.InvalidArchitectureException;

/**
 * The genotype of a recurrent cell as DARTS prints it:
 *
 * <pre>{@code
 * Genotype(recurrent=[('relu', 0), ('tanh', 1), ('relu', 1)], concat=[2, 3])
 * }</pre>
 *
 * <p>The entry at index i of {@code recurrent} describes node i + 1: its activation, and the node
 * that it reads. Node 0 has no entry, because its activation is always tanh. {@code concat}
 * contains the nodes whose mean is the output.
 */
final class GenotypeText {
  private static final String EXPECTED =
      "not a genotype: expected Genotype(recurrent=[('relu', 0), ...], concat=[...])";

  private static final Pattern GENOTYPE =
      Pattern.compile("(?:\\w+\\s*=\\s*)?Genotype\\s*\\((.*)\\)", Pattern.DOTALL);
  private static final Pattern RANGE =
      Pattern.compile("range\\s*\\(\\s*(?:(\\d{1,2})\\s*,\\s*)?(\\d{1,2})\\s*\\)");

  /**
   * Parses a genotype as JSON. The caller first replaces parentheses with brackets and equals signs
   * with colons.
   */
  private static final JsonMapper PYTHON =
      ArchitectureJson.MAPPER
          .rebuild()
          .enable(
              JsonReadFeature.ALLOW_SINGLE_QUOTES,
              JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES,
              JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  record Genotype(List<Node> recurrent, @JsonAlias("recurrent_concat") List<Integer> concat) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"activation", "parent"})
  record Node(String activation, int parent) {}

  private GenotypeText() {}

  static String text(RecurrentCell cell) {
    return IntStream.range(1, cell.nodes())
        .mapToObj(node -> "('%s', %d)".formatted(cell.activation(node).label(), cell.parent(node)))
        .collect(
            Collectors.joining(
                ", ", "Genotype(recurrent=[", "], concat=%s)".formatted(averaged(cell))));
  }

  private static List<Integer> averaged(RecurrentCell cell) {
    return Arrays.stream(cell.averaged()).boxed().toList();
  }

  static RecurrentCell parse(String text) {
    Genotype genotype = read(text);
    int[] decisions = new int[2 * genotype.recurrent().size() + 1];
    int step = 1;
    for (Node node : genotype.recurrent()) {
      decisions[step++] = node.parent();
      decisions[step++] = Activation.named(node.activation()).decision();
    }
    RecurrentCell ofLeaves = RecurrentCell.of(decisions);
    RecurrentCell ofAll = new RecurrentCell(ofLeaves.architecture(), CellOutput.ALL);
    List<Integer> concat = genotype.concat().stream().sorted().toList();
    return Stream.of(ofLeaves, ofAll)
        .filter(cell -> averaged(cell).equals(concat))
        .findFirst()
        .orElseThrow(
            () ->
                new InvalidArchitectureException(
                    "concat is %s: expected the nodes that no node reads, %s, or all nodes except node 0, %s"
                        .formatted(genotype.concat(), averaged(ofLeaves), averaged(ofAll))));
  }

  private static Genotype read(String text) {
    Matcher genotype = GENOTYPE.matcher(text.replaceAll("#.*", "").strip());
    if (!genotype.matches()) {
      throw new InvalidArchitectureException(EXPECTED);
    }
    String lists = RANGE.matcher(genotype.group(1)).replaceAll(GenotypeText::range);
    String json = lists.replace('(', '[').replace(')', ']').replace('=', ':');
    try {
      return PYTHON.readValue("{" + json + "}", Genotype.class);
    } catch (JsonProcessingException e) {
      throw new InvalidArchitectureException(EXPECTED, e);
    }
  }

  /**
   * Replaces a Python range, such as {@code range(1, 4)}, with the list of its numbers. If the
   * range has only one bound, it starts at 0.
   */
  private static String range(MatchResult range) {
    int from = range.group(1) == null ? 0 : Integer.parseInt(range.group(1));
    return IntStream.range(from, Integer.parseInt(range.group(2))).boxed().toList().toString();
  }
}
