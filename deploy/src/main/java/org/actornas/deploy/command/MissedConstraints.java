package org.actornas.deploy.command;

import java.util.Optional;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.runs.Summary;

/** Fails a command whose search has ended without a result that meets its constraints. */
final class MissedConstraints {
  private MissedConstraints() {}

  static void reject(Summary summary) throws CommandException {
    Optional<String> missed = summary.missedConstraints();
    if (missed.isPresent()) {
      String run = summary.run().folder().toString();
      throw new CommandException(
          ExitCode.CONSTRAINTS_MISSED,
          "%s\nTo see it: %s\nTo go on, add a larger budget to: %s\nOr start a new search with other bounds or decisions."
              .formatted(
                  missed.get(),
                  SuggestedCommand.of("show", run),
                  SuggestedCommand.of("resume", run)));
    }
  }
}
