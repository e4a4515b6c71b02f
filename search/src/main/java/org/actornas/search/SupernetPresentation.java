package org.actornas.search;

import java.util.Optional;
import org.actornas.runs.Presentation;

/** Shows architectures that share the weights of a user's supernet. */
final class SupernetPresentation implements Presentation {
  private final String command;

  SupernetPresentation(String command) {
    this.command = command;
  }

  @Override
  public Optional<String> program() {
    return Optional.of(command);
  }
}
