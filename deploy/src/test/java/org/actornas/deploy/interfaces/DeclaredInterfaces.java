package org.actornas.deploy.interfaces;

import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.actornas.deploy.command.ExitCode;
import org.actornas.deploy.command.Nas;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.log.LogEvent;
import org.w3c.dom.Document;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Finds commands, options, exit codes, log events and Maven coordinates in their declarations. */
final class DeclaredInterfaces {
  private DeclaredInterfaces() {}

  static void addTo(Inventory inventory) throws Exception {
    addCommand(inventory, "nas", Nas.commandLine());
    for (ExitCode exit : ExitCode.values()) {
      inventory.add("exit-code", exit.name(), Integer.toString(exit.code()));
    }
    for (LogEvent event : LogEvent.values()) {
      inventory.add("event", event.label());
      event.keys().forEach(key -> inventory.add("event", event.label(), key));
    }
    addArtifact(inventory, Path.of("pom.xml"));
    addArtifact(inventory, Path.of("..", "pom.xml"));
  }

  private static void addCommand(Inventory inventory, String name, CommandLine command) {
    inventory.add("command", name);
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String spelling : option.names()) {
        inventory.add("option", name, spelling);
      }
      if (option.type().isEnum()) {
        for (Object value : option.type().getEnumConstants()) {
          inventory.add("option", name, option.longestName(), Labelled.labelOf((Enum<?>) value));
        }
      }
    }
    for (PositionalParamSpec argument : command.getCommandSpec().positionalParameters()) {
      inventory.add("argument", name, Integer.toString(argument.index().min() + 1));
    }
    // includes the aliases
    command.getSubcommands().forEach((word, sub) -> addCommand(inventory, name + " " + word, sub));
  }

  private static void addArtifact(Inventory inventory, Path file) throws Exception {
    Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
    XPath path = XPathFactory.newInstance().newXPath();
    String group = path.evaluate("/project/groupId", pom);
    String packaging = path.evaluate("/project/packaging", pom);
    inventory.add(
        "maven",
        String.join(
            ":",
            group.isEmpty() ? path.evaluate("/project/parent/groupId", pom) : group,
            path.evaluate("/project/artifactId", pom),
            packaging.isEmpty() ? "jar" : packaging));
  }
}
