package org.actornas.programs.output;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Passes on the lines of one stream, except for those that the program holds back. So the numbers
 * that a Python function prints cannot replace its result. docs/protocol.md has the control lines.
 */
public final class HeldLines implements Consumer<String> {
  private static final String LOAD = "\0nas:load";
  private static final String HOLD = "\0nas:hold";
  private static final String READ = "\0nas:read";
  private static final String RELEASE = "\0nas:release";
  private static final String PRUNE = "\0nas:prune";
  private static final String RAISE = "\0nas:raise";

  /** Also begins each line that is passed on only for the patterns. */
  static final String MATCH = "\0nas:match";

  public static final List<String> CONTROLS =
      List.of(LOAD, HOLD, READ, RELEASE, MATCH, PRUNE, RAISE);

  private static final int MOST_CHARACTERS = 4 << 20;

  private final Consumer<String> reader;
  private final Deque<String> held = new ArrayDeque<>();
  private int characters;
  private volatile String control = READ;

  public HeldLines(Consumer<String> reader) {
    this.reader = reader;
  }

  @Override
  public void accept(String line) {
    if (CONTROLS.contains(line)) {
      control = line;
      while ((line.equals(RELEASE) || line.equals(MATCH)) && !held.isEmpty()) {
        reader.accept((line.equals(MATCH) ? MATCH : "") + removeOldest());
      }
    } else if (control.equals(HOLD)) {
      held.add(line);
      characters += line.length();
      while (characters > MOST_CHARACTERS) {
        removeOldest();
      }
    } else if (!isLoading() && !isPruned() && !hasRaised()) {
      reader.accept(line);
    }
  }

  /** Whether the program has said that its trial has not begun yet. */
  public boolean isLoading() {
    return control.equals(LOAD);
  }

  /** Whether the program has given its trial up. */
  public boolean isPruned() {
    return control.equals(PRUNE);
  }

  /** Whether the program runs a function, which has raised an exception. */
  public boolean hasRaised() {
    return control.equals(RAISE);
  }

  private String removeOldest() {
    String line = held.remove();
    characters -= line.length();
    return line;
  }
}
