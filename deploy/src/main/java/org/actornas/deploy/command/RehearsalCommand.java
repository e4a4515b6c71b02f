package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;

/**
 * Runs the usual commands on tiny inputs, in the current folder. {@code archive-classes} lets the
 * JVM record what they load and call, which it can do only for one process.
 */
@Command(hidden = true)
final class RehearsalCommand implements Callable<Integer> {
  static final String NAME = "rehearse";

  private static final String SEARCH_OF_PROGRAM =
      """
      nas {
        search-space.decisions = [{name = size, choices = [1, 2, 3]}, {name = rate, min = 0.1, max = 1.0}]
        evaluation {kind = command, command = ["echo", "{\\"reward\\": 1}"]}
        budget.evaluations = 4
      }
      """;

  private static final List<String> COMMANDS =
      List.of(
          "run text.txt --run-id=text --epochs=1 --parameters=20k --set=search.shared-minibatches=2"
              + " --set=search.controller-steps=2 --set=search.final-samples=2 --set=finals.minibatches=4",
          "run --config=program.conf --run-id=program",
          "show text",
          "show program --json",
          "ls",
          "--version");

  private final ToIntFunction<String[]> nas;

  RehearsalCommand(ToIntFunction<String[]> nas) {
    this.nas = nas;
  }

  @Override
  public Integer call() throws IOException {
    Files.writeString(Path.of("program.conf"), SEARCH_OF_PROGRAM, StandardOpenOption.CREATE_NEW);
    Files.writeString(
        Path.of("text.txt"),
        IntStream.range(0, 1000)
            .mapToObj(number -> "The square of %d is %d.%n".formatted(number, number * number))
            .collect(Collectors.joining()),
        StandardOpenOption.CREATE_NEW);
    for (String command : COMMANDS) {
      int code = nas.applyAsInt(command.split(" "));
      if (code != 0) {
        return code;
      }
    }
    return 0;
  }
}
