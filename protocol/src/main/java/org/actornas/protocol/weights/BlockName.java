package org.actornas.protocol.weights;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a block of the shared weights. Each block has its own version.
 *
 * @param text one of {@code embedding}, {@code softmax-bias}, {@code decoder}, {@code input},
 *     {@code input-bias}, {@code recurrent} or {@code edge-<i>-<j>}
 */
public record BlockName(@JsonValue String text) implements Comparable<BlockName> {
  private static final String EDGE = "edge-";
  private static final Pattern VALID =
      Pattern.compile(
          "embedding|softmax-bias|decoder|input|input-bias|recurrent|edge-(\\d{1,3})-(\\d{1,3})");

  public static final BlockName EMBEDDING = new BlockName("embedding");
  public static final BlockName SOFTMAX_BIAS = new BlockName("softmax-bias");

  /**
   * The weight matrix of the softmax layer, with the shape [vocabulary, hidden size]. It exists
   * only if the embedding size differs from the hidden size. Otherwise the softmax uses the
   * embedding.
   */
  public static final BlockName DECODER = new BlockName("decoder");

  public static final BlockName INPUT = new BlockName("input");
  public static final BlockName INPUT_BIAS = new BlockName("input-bias");
  public static final BlockName RECURRENT = new BlockName("recurrent");

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public BlockName {
    Matcher matcher = VALID.matcher(text);
    boolean valid = matcher.matches();
    if (valid && matcher.group(1) != null) {
      valid = Integer.parseInt(matcher.group(1)) < Integer.parseInt(matcher.group(2));
    }
    if (!valid) {
      throw new IllegalArgumentException("'" + text + "' is not a block of the shared weights");
    }
  }

  /** Whether this block is the matrix of an edge between two nodes. */
  public boolean isEdge() {
    return text.startsWith(EDGE);
  }

  /**
   * The source node of an edge.
   *
   * @throws IllegalStateException if this is not an edge
   */
  public int from() {
    return node(1);
  }

  /**
   * The target node of an edge.
   *
   * @throws IllegalStateException if this is not an edge
   */
  public int to() {
    return node(2);
  }

  private int node(int group) {
    Matcher matcher = VALID.matcher(text);
    if (!matcher.matches() || matcher.group(group) == null) {
      throw new IllegalStateException(text + " is not an edge");
    }
    return Integer.parseInt(matcher.group(group));
  }

  /** Whether this is a vector, not a matrix. */
  public boolean isBias() {
    return equals(SOFTMAX_BIAS) || equals(INPUT_BIAS);
  }

  /** Returns the name of the weight matrix for the edge between two cell nodes. */
  public static BlockName edge(int from, int to) {
    return new BlockName(EDGE + from + "-" + to);
  }

  /** Returns the zero-based index of an edge, which is {@code to * (to - 1) / 2 + from}. */
  public static int edgeId(int from, int to) {
    return to * (to - 1) / 2 + from;
  }

  @Override
  public int compareTo(BlockName other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
