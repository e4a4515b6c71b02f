package org.actornas.languagemodel.report;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.RecurrentCell;

/**
 * Computes the exact graph edit distance of two cells: the fewest edits that turn one cell's graph
 * into the other's. An edit relabels a node (changes its activation), inserts or deletes an edge,
 * or inserts or deletes an isolated node.
 *
 * <p>The graph of a cell is directed. Its vertices are the inputs x and h, the cell's nodes, and
 * the mean that forms the output. Each node is labelled with its activation. Its edges lead from x
 * and h to node 0, from each node to its children, and from the averaged nodes to the mean. Any
 * node of one cell may be matched to any node of the other. The vertices x, h and the mean always
 * match their counterparts. (The published code ignores labels and takes the first upper bound that
 * NetworkX finds.)
 *
 * <p><b>No node of the smaller cell is deleted.</b> Suppose that a set of edits deletes node a and
 * inserts node b. It then deletes all edges of a and inserts all edges of b. Matching a to b
 * instead, with the same edge edits, saves two node edits and costs at most one relabelling. So an
 * optimal set of edits maps the M nodes of the smaller cell one-to-one to some of the N nodes of
 * the larger cell. For a mapping f between graphs with E_1 and E_2 edges,
 *
 * <pre>distance = (N - M) + relabelled(f) + E_1 + E_2 - 2 kept(f)</pre>
 *
 * Here relabelled(f) counts the nodes whose activation changes, and kept(f) counts the kept edges.
 * An edge is kept if f maps it to an edge of the larger cell.
 *
 * <p><b>Finding the best f.</b> Each node but the first has one parent, so the cell is a tree.
 * Whether an edge is kept depends only on where f maps its two ends. A mapping scores 1 for each
 * matching label and 2 for each kept edge. Let T(j, S, u) be the best score for mapping the subtree
 * of node j onto a set S of the larger cell's nodes. The parent of j is mapped to node u, which
 * lies outside S:
 *
 * <pre>T(j, S, u) = max over v in S of own(j, v) + 2 [u is the parent of v] + F(j, S - v, v)</pre>
 *
 * F(j, S, v) is the sum of T over the children of j, maximized over all partitions of S among the
 * children. The term own(j, v) scores node j alone. It is 1 if the labels agree, plus 2 for each
 * kept edge between the node and the inputs or the mean. Each set must be the same size as its
 * subtree, so processing a child takes at most N * 3^N steps. This makes the running time
 * predictable, unlike that of a branch-and-bound search.
 *
 * <p>An instance reuses its tables for all pairs. It is not thread-safe.
 */
final class EditDistance {
  static final int MAX_NODES = 16;

  /** Whether a different activation counts as an edit. */
  enum Labels {
    COUNTED,
    IGNORED
  }

  private static final int KEPT_EDGE = 2; // a kept edge saves a deletion and an insertion
  private static final short NEVER = -1000;

  private final Labels labels;
  private final Deque<short[]> free = new ArrayDeque<>();

  /** Bit masks for all subsets of the larger cell's nodes, grouped by size. */
  private int[][] setsBySize = {};

  private int nodes; // the number of nodes in the larger cell
  private Tree smaller = new Tree(RecurrentCell.of(0));
  private Tree larger = smaller;

  EditDistance(Labels labels) {
    this.labels = labels;
  }

  int between(RecurrentCell a, RecurrentCell b) {
    boolean inOrder = a.nodes() <= b.nodes();
    start(inOrder ? a : b, inOrder ? b : a);
    int paired = smaller.nodes();
    int relabelled = labels == Labels.COUNTED ? paired : 0; // bestScore() subtracts matching labels
    return (nodes - paired) + relabelled + smaller.edges() + larger.edges() - bestScore();
  }

  private void start(RecurrentCell few, RecurrentCell many) {
    if (many.nodes() > MAX_NODES) {
      throw new IllegalArgumentException(
          "A cell has %d nodes. Edit distances are computed for at most %d."
              .formatted(many.nodes(), MAX_NODES));
    }
    smaller = new Tree(few);
    larger = new Tree(many);
    if (nodes != many.nodes()) {
      nodes = many.nodes();
      free.clear();
      setsBySize =
          IntStream.rangeClosed(0, nodes)
              .mapToObj(
                  size ->
                      IntStream.range(0, 1 << nodes)
                          .filter(set -> Integer.bitCount(set) == size)
                          .toArray())
              .toArray(int[][]::new);
    }
  }

  /**
   * Returns the best score of a mapping: the number of labels that agree, plus twice the number of
   * kept edges.
   */
  private int bestScore() {
    short[] below = forest(0);
    int best = NEVER;
    for (int set : setsBySize[smaller.nodes()]) {
      for (int v = 0; v < nodes; v++) {
        if ((set & 1 << v) != 0) {
          best = Math.max(best, own(0, v) + below[(set ^ 1 << v) * nodes + v]);
        }
      }
    }
    free.push(below);
    return best;
  }

  /**
   * Returns a table with F(j, S, v) at index S * N + v. An entry is valid only if v is not in S and
   * the size of S equals the number of j's descendants.
   */
  private short[] forest(int j) {
    short[] forest = table();
    int size = 0;
    Arrays.fill(forest, 0, nodes, (short) 0); // the empty set scores 0
    for (int child : smaller.children(j)) {
      short[] tree = tree(child);
      short[] both = table();
      int childSize = smaller.subtreeSize(child);
      if (size == 0) {
        System.arraycopy(tree, 0, both, 0, both.length);
      } else {
        divide(forest, tree, childSize, size + childSize, both);
      }
      free.push(tree);
      free.push(forest);
      forest = both;
      size += childSize;
    }
    return forest;
  }

  /** Merges two score tables by finding the best way to split each node set between them. */
  private void divide(short[] first, short[] second, int secondSize, int size, short[] result) {
    for (int set : setsBySize[size]) {
      int row = set * nodes;
      Arrays.fill(result, row, row + nodes, NEVER);
      if (2 * secondSize <= size) { // the smaller part takes fewer steps to choose
        split(set, 0, set, secondSize, second, first, result);
      } else {
        split(set, 0, set, size - secondSize, first, second, result);
      }
    }
  }

  /** Tries each way to extend a part of the set by {@code missing} of the {@code open} nodes. */
  private void split(
      int set, int part, int open, int missing, short[] ofPart, short[] ofRest, short[] result) {
    for (int left = open; Integer.bitCount(left) >= missing; left &= left - 1) {
      int extended = part | Integer.lowestOneBit(left);
      if (missing > 1) {
        split(set, extended, left & (left - 1), missing - 1, ofPart, ofRest, result);
        continue;
      }
      for (int outside = ~set & ((1 << nodes) - 1); outside != 0; outside &= outside - 1) {
        int v = Integer.numberOfTrailingZeros(outside);
        int score = ofPart[extended * nodes + v] + ofRest[(set ^ extended) * nodes + v];
        result[set * nodes + v] = (short) Math.max(result[set * nodes + v], score);
      }
    }
  }

  /**
   * Returns a table with T(j, S, u) at index S * N + u. An entry is valid only if u is not in S and
   * the size of S equals the size of j's subtree.
   */
  private short[] tree(int j) {
    short[] below = forest(j);
    short[] tree = table();
    short[] underParent = new short[nodes];
    int[] own = IntStream.range(0, nodes).map(v -> own(j, v)).toArray();
    for (int set : setsBySize[smaller.subtreeSize(j)]) {
      int anywhere = NEVER;
      Arrays.fill(underParent, NEVER);
      for (int left = set; left != 0; left &= left - 1) {
        int v = Integer.numberOfTrailingZeros(left);
        int score = own[v] + below[(set ^ 1 << v) * nodes + v];
        anywhere = Math.max(anywhere, score);
        if (v > 0) {
          int parent = larger.parent(v);
          underParent[parent] = (short) Math.max(underParent[parent], score);
        }
      }
      for (int u = 0; u < nodes; u++) {
        tree[set * nodes + u] = (short) Math.max(anywhere, underParent[u] + KEPT_EDGE);
      }
    }
    free.push(below);
    return tree;
  }

  /** Scores the mapping of node j to v, ignoring all other nodes. */
  private int own(int j, int v) {
    int score = 0;
    if (labels == Labels.COUNTED && smaller.label(j) == larger.label(v)) {
      score++;
    }
    if (smaller.isAveraged(j) && larger.isAveraged(v)) {
      score += KEPT_EDGE; // the edge to the mean is kept
    }
    if (j == 0 && v == 0) {
      score += 2 * KEPT_EDGE; // the edges from x and h are kept
    }
    return score;
  }

  private short[] table() {
    short[] table = free.poll();
    return table == null ? new short[(1 << nodes) * nodes] : table;
  }

  /** A cell with each node's children and subtree size. */
  private static final class Tree {
    private final RecurrentCell cell;
    private final int[][] children;
    private final int[] subtreeSizes;
    private final BitSet averaged = new BitSet();

    Tree(RecurrentCell cell) {
      this.cell = cell;
      children =
          IntStream.range(0, cell.nodes())
              .mapToObj(
                  node ->
                      IntStream.range(node + 1, cell.nodes())
                          .filter(child -> cell.parent(child) == node)
                          .toArray())
              .toArray(int[][]::new);
      IntStream.of(cell.averaged()).forEach(averaged::set);
      subtreeSizes = new int[cell.nodes()];
      Arrays.fill(subtreeSizes, 1);
      for (int node = cell.nodes() - 1; node > 0; node--) {
        subtreeSizes[cell.parent(node)] += subtreeSizes[node];
      }
    }

    int nodes() {
      return cell.nodes();
    }

    /**
     * The number of edges: two from the inputs, one to each node except the first, and one from
     * each averaged node.
     */
    int edges() {
      return 2 + (cell.nodes() - 1) + cell.averaged().length;
    }

    int[] children(int node) {
      return children[node];
    }

    int subtreeSize(int node) {
      return subtreeSizes[node];
    }

    int parent(int node) {
      return cell.parent(node);
    }

    int label(int node) {
      return cell.activation(node).decision();
    }

    boolean isAveraged(int node) {
      return averaged.get(node);
    }
  }
}
