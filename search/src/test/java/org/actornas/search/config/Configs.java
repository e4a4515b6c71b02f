package org.actornas.search.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.actornas.protocol.architecture.SearchSpace;

/** Writes small configurations of searches by program, and reads them. */
final class Configs {
  private Configs() {}

  static String text(String decisions, String command) {
    return """
        # a search
        nas {
          search-space.decisions = [
        %s
          ]
          evaluation { kind = command, command = %s }
        }
        """
        .formatted(decisions, command);
  }

  static ConfigSources file(Path folder, String text) throws IOException {
    return new ConfigSources().file(Files.writeString(folder.resolve("s.conf"), text));
  }

  static ResolvedConfig withDecisions(Path folder, String decisions) throws Exception {
    return file(folder, text(decisions, "[sh, p.sh]")).resolve();
  }

  static ResolvedConfig withCommand(Path folder, String command) throws Exception {
    return file(folder, text("{ name = x, choices = [1] }", command)).resolve();
  }

  /** Returns the settings that validate, run, a resumed run and a cluster's nodes use. */
  static List<SearchConfig> everywhere(Path folder, ResolvedConfig config) throws Exception {
    Path stored = Files.writeString(folder.resolve("config.conf"), config.on(2).runText());
    String completed =
        new ConfigSources()
            .accepted(config.searchText(), "submitted")
            .continuing(stored)
            .searchAsWritten();
    return List.of(
        config.settings(),
        config.on(2).settings(),
        new ConfigSources().run(stored).resolve().settings(),
        new ConfigSources().accepted(completed, "submitted").resolve().settings());
  }

  /** Returns the JSON of every architecture. */
  static Set<String> architectures(SearchSpace space) {
    Set<String> all = new TreeSet<>();
    int[] values = new int[space.size()];
    for (int step = 0; step < values.length; ) {
      all.add(space.json(space.architecture(values)).replace("\"", ""));
      for (step = 0; step < values.length && ++values[step] == space.choices(step); step++) {
        values[step] = 0;
      }
    }
    return all;
  }
}
