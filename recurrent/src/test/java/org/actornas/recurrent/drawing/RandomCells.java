package org.actornas.recurrent.drawing;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.recurrent.form.CellOutput;
import org.actornas.recurrent.form.RecurrentCell;

/** Uniformly drawn cells that depend only on the seed. */
public final class RandomCells {
  private RandomCells() {}

  public static List<RecurrentCell> of(int nodes, int count, long seed) {
    SearchSpace space = RecurrentCell.space(nodes);
    Random random = new Random(seed);
    return Stream.generate(() -> new RecurrentCell(space.draw(random), CellOutput.LEAVES))
        .limit(count)
        .toList();
  }
}
