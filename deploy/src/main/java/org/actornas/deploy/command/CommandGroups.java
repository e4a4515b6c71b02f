package org.actornas.deploy.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** Lists the commands in {@code nas --help} by what a user wants to do. */
final class CommandGroups implements IHelpSectionRenderer {
  private record Group(String heading, List<String> commands) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group("Search on this machine", List.of("run", "resume", "study", "shrink")),
          new Group(
              "Inspect and delete runs", List.of("ls", "show", "logs", "web", "report", "rm")),
          new Group("Use a result", List.of("train", "generate", "score", "serve", "export")),
          new Group(
              "Search on a cluster",
              List.of("submit", "status", "top", "queue", "pause", "resume", "stop", "fetch")),
          new Group("Operate a cluster", List.of("node", "drain", "certs")),
          new Group("Prepare a search", List.of("doctor", "validate", "corpus")),
          new Group("Get help", List.of("help", "generate-completion")));

  @Override
  public String render(Help help) {
    StringBuilder text = new StringBuilder();
    for (Group group : GROUPS) {
      Map<String, Help> members = new LinkedHashMap<>();
      for (String name : group.commands()) {
        // a key has the aliases too, such as "report, compare"
        help.subcommands().entrySet().stream()
            .filter(command -> command.getValue().commandSpec().name().equals(name))
            .forEach(command -> members.put(command.getKey(), command.getValue()));
      }
      if (!members.isEmpty()) {
        text.append(help.createHeading("%n%s:%n", group.heading()));
        text.append(help.commandList(members));
      }
    }
    return text.toString();
  }
}
