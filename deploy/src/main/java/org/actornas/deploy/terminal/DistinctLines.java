package org.actornas.deploy.terminal;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Passes each line on only once, because the searches of a study have many notes in common. */
public final class DistinctLines implements Consumer<String> {
  private final Set<String> seen = new HashSet<>();
  private final Consumer<String> lines;

  public DistinctLines(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public void accept(String line) {
    if (seen.add(line)) {
      lines.accept(line);
    }
  }
}
