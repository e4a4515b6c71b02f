package org.actornas.languagemodel.drawing;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.architecture.SearchSpace;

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
