package org.actornas.recurrent.form;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * The search space of cells with parts. Its decisions are {@code copying}, {@code gate} and {@code
 * recurrence}, and then those of a cell of N nodes. The recurrence is the LSTM or the number of
 * nodes. The decisions of further nodes are inactive.
 *
 * <p>The number of decisions is even, and that of a cell alone is odd. So an architecture can be
 * read without its search space.
 */
final class PartsSpace {
  /** The number of decisions before those of the cell. */
  static final int LEADING = 3;

  /** The choices of copying. Stored runs hold their indices, so new ones go to the end. */
  private static final List<Integer> WINDOWS = List.of(0, 400, 1600, 6400);

  private static final int COPYING = 0;
  private static final int GATE = 1;
  private static final int RECURRENCE = 2;
  private static final int FEWEST_TYPED = 10;

  private PartsSpace() {}

  static SearchSpace of(int nodes) {
    List<Object> cells = new ArrayList<>(List.of(Parts.LSTM, "1 node"));
    IntStream.rangeClosed(2, nodes).forEach(count -> cells.add(count + " nodes"));
    List<SearchSpace.Decision> decisions = new ArrayList<>();
    decisions.add(
        new SearchSpace.Decision(
            Parts.COPYING,
            WINDOWS.stream().<Object>map(size -> size == 0 ? "none" : size + " tokens").toList()));
    decisions.add(new SearchSpace.Decision(Parts.GATE, List.of("no", "yes")));
    decisions.add(new SearchSpace.Decision("recurrence", cells));
    for (SearchSpace.Decision ofCell : RecurrentCell.space(nodes).decisions()) {
      int node = RecurrentCell.nodeOf(decisions.size() - LEADING);
      Set<Integer> depths =
          IntStream.rangeClosed(node + 1, nodes).boxed().collect(Collectors.toSet());
      decisions.add(
          new SearchSpace.Decision(
              ofCell.name(),
              ofCell.choices(),
              List.of(new SearchSpace.Condition(RECURRENCE, depths))));
    }
    return new SearchSpace(decisions);
  }

  /** Whether some decisions have the length of this space's, and not of a cell's. */
  static boolean has(Architecture architecture) {
    return architecture.size() % 2 == 0 && architecture.size() > LEADING;
  }

  /**
   * Reads an architecture of this space.
   *
   * @throws InvalidArchitectureException if a choice does not exist
   */
  static RecurrentCell cell(Architecture architecture, CellOutput output) {
    int[] decisions = architecture.decisions();
    int nodes = decisions[RECURRENCE];
    if (decisions[COPYING] >= WINDOWS.size()
        || decisions[GATE] > 1
        || nodes > RecurrentCell.nodeOf(decisions.length - LEADING)) {
      throw new InvalidArchitectureException(architecture + " is no cell with parts");
    }
    Parts parts = new Parts(nodes == 0, decisions[GATE] == 1, WINDOWS.get(decisions[COPYING]));
    return nodes == 0
        ? RecurrentCell.lstm(parts)
        : new RecurrentCell(
            Architecture.of(Arrays.copyOfRange(decisions, LEADING, LEADING + 2 * nodes - 1)),
            output,
            parts);
  }

  /**
   * Reads decisions that a user has typed; empty unless a search can have made them. Fewer than
   * those of the usual search are more likely a cell with a missing number.
   */
  static Optional<RecurrentCell> typed(Architecture architecture) {
    if (!has(architecture) || architecture.size() < FEWEST_TYPED) {
      return Optional.empty();
    }
    try {
      of(RecurrentCell.nodeOf(architecture.size() - LEADING)).require(architecture);
      return Optional.of(cell(architecture, CellOutput.LEAVES));
    } catch (InvalidArchitectureException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the decisions for a model.
   *
   * @param nodes the most nodes of the space, and at least those of the model
   * @throws InvalidArchitectureException if the space lacks the model's window
   */
  static Architecture architecture(RecurrentCell model, int nodes) {
    Parts parts = model.parts();
    int[] decisions = new int[LEADING + 2 * nodes - 1];
    decisions[COPYING] = WINDOWS.indexOf(parts.window());
    if (decisions[COPYING] < 0) {
      throw new InvalidArchitectureException(
          "the window of copying is %d, but a search has only %s"
              .formatted(parts.window(), WINDOWS.subList(1, WINDOWS.size())));
    }
    decisions[GATE] = parts.gate() ? 1 : 0;
    decisions[RECURRENCE] = parts.lstm() ? 0 : model.nodes();
    System.arraycopy(
        model.architecture().decisions(), 0, decisions, LEADING, model.architecture().size());
    return Architecture.of(decisions);
  }
}
