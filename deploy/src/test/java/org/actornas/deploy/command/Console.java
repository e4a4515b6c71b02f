package org.actornas.deploy.command;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.actornas.search.lifecycle.SearchRunner;

/** Runs commands in this process and records what they print. */
final class Console {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  /** Runs a command and returns its exit code. */
  int run(SearchRunner runner, String... arguments) {
    return Nas.execute(
        runner,
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8),
        arguments);
  }

  /** Everything on standard output so far. */
  String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  /** Everything on standard error so far. */
  String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
