package org.actornas.languagemodel.form;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.UnrepresentableArchitectureException;

/**
 * The text formats for a cell. They include the native formats and those of other published
 * programs that search the same space.
 *
 * <p>Other programs support only highway nodes, and some have a fixed activation for the first
 * node. Writing fails if the other program does not support the cell. Reading fails if the cell is
 * outside the search space of actor-nas. A text therefore means the same cell in both programs.
 */
public enum ArchitectureForm {
  /**
   * The text of an {@link ArchitectureJson}. It can represent every cell, and it includes the
   * {@link NodeForm}.
   */
  JSON("json", ""),

  /**
   * A cell's decisions in sampling order, as ENAS's authors write them (melodyguan/enas, {@code
   * --child_fixed_arc}). This form can represent every cell, but it does not include the {@link
   * NodeForm} or the {@link CellOutput}. Any {@link Parts} follow the integers.
   */
  INTS("ints", ""),

  /**
   * The value of {@code --fixed_arc} in enas_lm (google-research). It lists all decisions except
   * the first, which is always tanh. Two activations are numbered differently in enas_lm: sigmoid
   * is 2 and identity is 3.
   *
   * <p>The text stands for the cell that {@code enas_lm.src.tpu.fixed} builds by default. The
   * output of this cell is the mean of its leaves. With {@code enas_lm.src.fixed} or {@code
   * --nochild_average_loose_ends}, the output is the mean of all nodes except the first. The two
   * outputs are equal only if every node except the first is a leaf.
   */
  FIXED_ARC("fixed-arc", "enas_lm's"),

  /**
   * The file dag.json of carpedm20/ENAS-pytorch. ENAS-pytorch feeds the mean of the leaves to the
   * softmax, but carries the value of the last node to the next time step. This class instead
   * follows the graph in the file, where the mean ({@code avg}) becomes the next state ({@code
   * h[t]}).
   */
  DAG_JSON("dag-json", "ENAS-pytorch's"),

  /**
   * The {@code Genotype} of a recurrent cell as DARTS (quark0/darts) prints it. State 0 of DARTS is
   * node 0 in actor-nas, and its activation is always tanh. The output is the mean of the nodes in
   * {@code concat}. That list must contain either the leaves or all nodes except node 0.
   */
  GENOTYPE("genotype", "DARTS's");

  private static final Pattern DAG_START = Pattern.compile("\\{\\s*\"\\s*[-+]?\\d");
  private static final Pattern GENOTYPE_START = Pattern.compile("(\\w+\\s*=\\s*)?Genotype\\b");
  private static final Pattern INTEGERS_START = Pattern.compile("\\[?\\s*[-+]?\\d");

  private static final Pattern LIST = Pattern.compile("(?s)\\[([^\\[\\]]*)]");

  private final String label;

  /**
   * The possessive form of the other program's name, such as {@code DARTS's}; empty for the native
   * forms.
   */
  private final String whose;

  ArchitectureForm(String label, String whose) {
    this.label = label;
    this.whose = whose;
  }

  /** The name on the command line, such as {@code fixed-arc}. */
  public String label() {
    return label;
  }

  /**
   * The form with the given name, such as {@code fixed-arc}.
   *
   * @throws IllegalArgumentException if there is no such form
   */
  public static ArchitectureForm named(String label) {
    return Arrays.stream(values())
        .filter(form -> form.label.equals(label))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no text form '%s': expected one of %s".formatted(label, labels())));
  }

  /** Why this text form cannot represent a cell; empty if it can. */
  Optional<String> obstacle(RecurrentCell cell, NodeForm nodeForm) {
    if (whose.isEmpty()) {
      return Optional.empty();
    }
    if (!cell.parts().equals(Parts.NONE)) {
      return Optional.of(
          "%s form has only the nodes of a cell, and this model is '%s'".formatted(whose, cell));
    }
    if (this != DAG_JSON && cell.activation(0) != Activation.TANH) {
      return Optional.of(
          "%s first node is always tanh, and this cell's is %s"
              .formatted(whose, cell.activation(0).label()));
    }
    if (nodeForm != NodeForm.HIGHWAY) {
      return Optional.of(
          "%s nodes are highway nodes, and this cell's are %s".formatted(whose, nodeForm.label()));
    }
    if (this != GENOTYPE && !Arrays.equals(cell.averaged(), cell.leaves())) {
      return Optional.of(
          "%s output is the mean of the leaves, and this cell's is the mean of all nodes except the first"
              .formatted(whose));
    }
    return this == FIXED_ARC && cell.nodes() == 1
        ? Optional.of("enas_lm's cell has at least two nodes, and this one has one")
        : Optional.empty();
  }

  /**
   * Writes a cell as a text in this form. The text ends with a line feed.
   *
   * @throws UnrepresentableArchitectureException if this form cannot represent the cell. The
   *     message suggests other forms
   */
  public String write(RecurrentCell cell, NodeForm nodeForm) {
    Optional<String> obstacle = obstacle(cell, nodeForm);
    if (obstacle.isPresent()) {
      throw new UnrepresentableArchitectureException(
          "%s cannot hold this cell: %s; %s can"
              .formatted(
                  label,
                  obstacle.get(),
                  Arrays.stream(values())
                      .filter(form -> form.obstacle(cell, nodeForm).isEmpty())
                      .map(ArchitectureForm::label)
                      .collect(Collectors.joining(", "))));
    }
    return switch (this) {
      case JSON -> new ArchitectureJson(cell, nodeForm).text();
      case INTS -> cell + "\n";
      case FIXED_ARC -> renumbered(cell).toString().substring("0 ".length()) + "\n";
      case DAG_JSON -> DagJson.text(cell) + "\n";
      case GENOTYPE -> GenotypeText.text(cell) + "\n";
    };
  }

  /**
   * Reads a text that is in this form.
   *
   * @throws InvalidArchitectureException if the text is not in this form. The message says what is
   *     wrong and what was expected
   */
  ArchitectureText read(String text) {
    return switch (this) {
      case JSON -> {
        ArchitectureJson file = ArchitectureJson.parse(text);
        yield new ArchitectureText(file.architecture(), Optional.of(file.nodeForm()));
      }
      case INTS -> new ArchitectureText(ofIntegers(integers(text)), Optional.empty());
      case FIXED_ARC -> {
        String integers = integers(text);
        if (integers.isBlank()) {
          throw new InvalidArchitectureException("a fixed_arc's text is empty");
        }
        yield highway(renumbered(RecurrentCell.parse("0 " + integers.strip())));
      }
      case DAG_JSON -> highway(DagJson.parse(text));
      case GENOTYPE -> highway(GenotypeText.parse(text));
    };
  }

  private static RecurrentCell ofIntegers(String integers) {
    Architecture decisions = Architecture.parse(integers);
    return PartsLayout.typed(decisions)
        .orElseGet(() -> new RecurrentCell(decisions, CellOutput.LEAVES));
  }

  private static ArchitectureText highway(RecurrentCell cell) {
    return new ArchitectureText(cell, Optional.of(NodeForm.HIGHWAY));
  }

  /**
   * Swaps the numbers of sigmoid and identity. This converts between the numbering of actor-nas and
   * that of enas_lm, in either direction.
   */
  private static RecurrentCell renumbered(RecurrentCell cell) {
    int[] decisions = cell.architecture().decisions();
    for (int step = 0; step < decisions.length; step += 2) {
      decisions[step] = decisions[step] < 2 ? decisions[step] : 5 - decisions[step];
    }
    return RecurrentCell.of(decisions);
  }

  /** Strips the optional brackets from a list of integers such as {@code [0, 0, 1]}. */
  private static String integers(String text) {
    Matcher list = LIST.matcher(text.strip());
    return list.matches() ? list.group(1) : text;
  }

  /**
   * Detects the form of a text from its first characters.
   *
   * @throws InvalidArchitectureException if the text matches none of the forms
   */
  static ArchitectureForm detect(String text) {
    String start = text.strip();
    if (start.startsWith("{")) {
      return DAG_START.matcher(start).lookingAt() ? DAG_JSON : JSON;
    }
    if (GENOTYPE_START.matcher(start).lookingAt()) {
      return GENOTYPE;
    }
    if (INTEGERS_START.matcher(start).lookingAt()) {
      return INTS;
    }
    String line = start.lines().findFirst().orElse("");
    throw new InvalidArchitectureException(
        "'%s' has none of the forms %s: expected integers, 'lstm', '{' or 'Genotype('"
            .formatted(line.length() > 30 ? line.substring(0, 30) + "..." : line, labels()));
  }

  private static String labels() {
    return Arrays.stream(values()).map(ArchitectureForm::label).collect(Collectors.joining(", "));
  }
}
