package org.actornas.deploy.command;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.SettingNotes;
import org.actornas.search.StartFolder;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Submit a search to a running cluster. The search does not need this terminal.",
      "With --strategies or --seeds, submit a study: a search for each strategy and seed, at whose"
          + " end some cells are trained from scratch."
    })
final class SubmitCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private SearchOptions config = new SearchOptions();

  @Mixin private StudyOptions searches = new StudyOptions();

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--priority",
      paramLabel = "N",
      description = "The searches with the highest priority run first (0).")
  private int priority;

  @Option(
      names = "--weight",
      paramLabel = "N",
      defaultValue = "1",
      description = "A search with weight 2 gets twice as many workers as one with weight 1 (1).")
  private int weight;

  /** An option of {@code nas run}, declared here only to reject it with a helpful message. */
  @Option(names = "--workers", hidden = true)
  private @Nullable String workers;

  @Option(names = "--out", hidden = true)
  private @Nullable String directory;

  @Override
  public Integer call() throws Exception {
    if (workers != null) {
      throw rejected("--workers", "each worker node sets workers.count and workers.devices");
    }
    if (directory != null) {
      throw rejected("--out", "the core node sets run.directory");
    }
    ClusterClient client = cluster.client();
    ResolvedConfig resolved = StartFolder.record(config.sources().forCluster()).resolve();
    PrintWriter err = spec.commandLine().getErr();
    resolved.notes().forEach(err::println);
    SettingNotes.ofEvaluation(resolved).forEach(note -> err.println(note.text()));
    if (!searches.areGiven()) {
      SettingNotes.ofStrategy(resolved).forEach(note -> err.println(note.text()));
      submit(client, config.sources());
      return ExitCode.OK.code();
    }
    SearchConfig settings = resolved.settings();
    SearchConfig.Run usual = settings.run();
    int rejected = 0;
    for (StudyRun run : searches.plan(List.of(usual.strategy()), usual.seed())) {
      String id = usual.id().isEmpty() ? run.id() : usual.id() + "-" + run.id();
      try {
        ConfigSources sources = config.sources().option("--run-id", "run.id", id);
        run.settings(settings.study())
            .forEach((key, value) -> sources.option("a study", key, value));
        submit(client, sources);
      } catch (ClusterException e) {
        if (e.reason() != ClusterException.Reason.REJECTED) {
          throw e;
        }
        rejected++; // the run may exist already
        err.printf("%s is not submitted: %s%n", id, e.getMessage());
      }
    }
    return rejected == 0 ? ExitCode.OK.code() : ExitCode.CLUSTER_REJECTED.code();
  }

  private void submit(ClusterClient client, ConfigSources sources)
      throws InvalidConfigException, ClusterException, InterruptedException, SearchFailedException {
    ResolvedConfig resolved = StartFolder.record(sources.forCluster()).resolve();
    String run =
        client.submit(
            resolved.settings().run().id(), resolved.absolute().searchText(), priority, weight);
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        "search %s is submitted; %s shows its progress%n", run, SuggestedCommand.of("top", run));
    String message = message(client, run);
    if (!message.isEmpty()) {
      out.println(message);
    }
  }

  /** Returns why the search has not begun (such as a lack of worker nodes), or an empty string. */
  private static String message(ClusterClient client, String run) throws InterruptedException {
    try {
      return client.status(run).message();
    } catch (ClusterException e) {
      return ""; // the submission still succeeded
    }
  }

  private static CommandException rejected(String option, String reason) {
    return new CommandException(
        ExitCode.USAGE,
        "nas submit takes no %s: %s in its own configuration".formatted(option, reason));
  }
}
