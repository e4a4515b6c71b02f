package org.actornas.deploy.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.deploy.terminal.QueueView;
import org.actornas.deploy.terminal.StatusView;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command that sends one request to a cluster and prints the answer. */
abstract class ClusterCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  /** Sends the request and returns the text to print. */
  abstract String send(ClusterClient client) throws Exception;

  @Override
  public Integer call() throws Exception {
    spec.commandLine().getOut().println(send(cluster.client()));
    return ExitCode.OK.code();
  }

  @Command(description = "Show the state of a cluster: searches, nodes and workers.")
  static final class Status extends ClusterCommand {
    @Mixin private NamedSearch search = new NamedSearch();

    @Option(names = "--json", description = "Print a JSON object.")
    private boolean json;

    @Override
    String send(ClusterClient client) throws Exception {

      return json
          ? client.statusJson(search.run())
          : String.join(System.lineSeparator(), StatusView.lines(client.status(search.run())));
    }
  }

  /** The argument that names a search. */
  static final class NamedSearch {
    @Parameters(
        paramLabel = "RUN",
        arity = "0..1",
        description = "Name or folder of the search. Needed if several are open.")
    private GivenRun run = GivenRun.NONE;

    String run() throws CommandException {
      return run.search();
    }
  }

  /** A command that changes one search. */
  abstract static class SearchCommand extends ClusterCommand {
    private final String name;

    @Mixin private NamedSearch search = new NamedSearch();

    SearchCommand(String name) {
      this.name = name;
    }

    @Override
    String send(ClusterClient client) throws Exception {
      return client.command(name, search.run());
    }
  }

  @Command(description = "Pause a search: its workers finish their leases and get no new ones.")
  static final class Pause extends SearchCommand {
    Pause() {
      super("pause");
    }
  }

  @Command(description = "Stop a search and write its result so far; the nodes keep running.")
  static final class Stop extends SearchCommand {
    Stop() {
      super("stop");
    }
  }

  @Command(
      description =
          "Show the open searches in the order of their turn, or change their priority or weight.")
  static final class Queue extends ClusterCommand {
    @ArgGroup(exclusive = false)
    private @Nullable Change change;

    /** The new priority and weight of a search. */
    private static final class Change {
      @Parameters(paramLabel = "RUN", description = "Name or folder of the search that changes.")
      private GivenRun run = GivenRun.NONE;

      @Option(
          names = "--priority",
          paramLabel = "N",
          description = "The searches with the highest priority run first.")
      private @Nullable Integer priority;

      @Option(
          names = "--weight",
          paramLabel = "N",
          description = "A search with weight 2 gets twice as many workers as one with weight 1.")
      private @Nullable Integer weight;
    }

    @Override
    String send(ClusterClient client) throws Exception {
      if (change != null) {
        return change(client, change);
      }
      List<String> lines = QueueView.lines(client.status(""));
      return lines.isEmpty() ? "no search is open" : String.join(System.lineSeparator(), lines);
    }

    private static String change(ClusterClient client, Change change) throws Exception {
      String run = change.run.search();
      List<String> answers = new ArrayList<>();
      if (change.priority != null) {
        answers.add(client.prioritize(run, change.priority));
      }
      if (change.weight != null) {
        answers.add(client.weigh(run, change.weight));
      }
      if (answers.isEmpty()) {
        throw new CommandException(
            ExitCode.USAGE,
            "nas queue %s changes nothing: add --priority N or --weight N".formatted(run));
      }
      return String.join(System.lineSeparator(), answers);
    }
  }

  @Command(description = "Let a node finish its leases, leave the cluster and end its process.")
  static final class Drain extends ClusterCommand {
    @Parameters(
        paramLabel = "NODE",
        description = "Name or address of the node, as nas status shows it.")
    private String node = "";

    @Override
    String send(ClusterClient client) throws Exception {
      return client.drain(node);
    }
  }
}
