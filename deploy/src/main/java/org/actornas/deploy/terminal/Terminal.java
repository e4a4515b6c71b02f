package org.actornas.deploy.terminal;

import java.io.PrintStream;
import java.util.List;

/** Writes permanent lines to a terminal, above a block that is redrawn in place. Thread-safe. */
public final class Terminal {
  private static final String ERASE_BELOW = "\033[J";

  private final PrintStream out;
  private List<String> block = List.of();

  public Terminal(PrintStream out) {
    this.out = out;
  }

  /** Writes lines above the block. */
  public synchronized void print(List<String> lines) {
    out.print(erase() + text(lines) + text(block));
    out.flush();
  }

  /** Replaces the block. No line may be wider than the terminal. */
  public synchronized void show(List<String> newBlock) {
    String erase = erase();
    block = List.copyOf(newBlock);
    out.print(erase + text(block));
    out.flush();
  }

  /**
   * Returns the control characters that erase the block. They are written together with the new
   * text, so that nothing flickers.
   */
  private String erase() {
    return block.isEmpty() ? "" : "\r\033[" + block.size() + "A" + ERASE_BELOW;
  }

  private static String text(List<String> lines) {
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }
}
