package org.actornas.deploy.terminal;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats {@code nas} commands that users can paste into a shell. */
public final class SuggestedCommand {
  /**
   * The system property with the path by which the user invoked the program. The start scripts set
   * it.
   */
  private static final String PROGRAM = "nas.program";

  private SuggestedCommand() {}

  /**
   * Formats a command, naming the program as the user invoked it, for example {@code ./nas}.
   *
   * @param arguments one string per argument, such as {@code "train", "runs/a"}
   */
  public static String of(String... arguments) {
    String program =
        name(System.getProperty(PROGRAM, "nas"), System.getenv().getOrDefault("PATH", ""));
    return Stream.concat(Stream.of(program), Arrays.stream(arguments))
        .map(SuggestedCommand::quoted)
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns the command name to suggest. Omits the folder if the program is on the shell's search
   * path.
   *
   * @param called the path by which the program was started
   * @param searchPath the folders in which the shell looks for programs, separated by colons
   */
  static String name(String called, String searchPath) {
    Path program = Path.of(called);
    Path folder = program.getParent();
    boolean isOnPath =
        folder != null && Arrays.asList(searchPath.split(":", -1)).contains(folder.toString());
    return isOnPath ? String.valueOf(program.getFileName()) : called;
  }

  /** Quotes a string for the shell, if necessary. */
  private static String quoted(String text) {
    return text.matches("[\\w./+:@%,=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
