package org.actornas.deploy.command;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.RecipeLines;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FittedDefaults;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.problem.SentText;
import org.actornas.search.problem.StartFolder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Submit a search to a running cluster. The search does not need this terminal.",
      "With --strategies, --seeds or --vary, submit a study: a search for each strategy and seed, at whose"
          + " end some cells are trained from scratch."
    })
final class SubmitCommand implements Callable<Integer> {
  private final PrintStream out;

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

  @Option(names = "--wait", description = AwaitedSearches.HELP)
  private boolean waits;

  /** An option of {@code nas run}, declared here only to reject it with a helpful message. */
  @Option(names = "--workers", hidden = true)
  private @Nullable String workers;

  @Option(names = "--out", hidden = true)
  private @Nullable String directory;

  /** The versions of what the cluster has received. */
  private record Snapshots(String code, String text) {}

  SubmitCommand(PrintStream out) {
    this.out = out;
  }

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
    String version =
        new ProjectUpload(client, err::println)
            .send(
                resolved.settings(), resolved.settings().evaluation().program().folders().start());
    Snapshots sent =
        new Snapshots(
            version, TextUpload.send(resolved.absolute().settings(), client, err::println));
    if (!searches.areGiven()) {
      SettingNotes.ofStrategy(resolved).forEach(note -> err.println(note.text()));
      return follow(client, List.of(submit(client, config.sourcesOfSearch(), sent)));
    }
    SearchConfig settings = resolved.settings();
    SearchConfig.Run usual = settings.run();
    List<String> submitted = new ArrayList<>();
    int rejected = 0;
    for (StudyRun run :
        searches.plan(
            List.of(new StudyRun.Method(usual.strategy(), usual.strategyClass())), settings)) {
      String id = usual.id().isEmpty() ? run.id() : usual.id() + "-" + run.id();
      try {
        ConfigSources sources = config.sources().option("--run-id", "run.id", id);
        run.settings(settings.study())
            .forEach(
                (key, value) -> {
                  if (run.variant().containsKey(key)) {
                    sources.assignment(searches.sourceOfVariants(), key + "=" + value);
                  } else {
                    sources.option("a study", key, value);
                  }
                });
        submitted.add(submit(client, sources, sent));
      } catch (ClusterException e) {
        if (e.reason() != ClusterException.Reason.REJECTED) {
          throw e;
        }
        rejected++; // the run may exist already
        err.printf("%s is not submitted: %s%n", id, e.getMessage());
      }
    }
    int code = follow(client, submitted);
    return rejected > 0 && code == ExitCode.OK.code() ? ExitCode.CLUSTER_REJECTED.code() : code;
  }

  private int follow(ClusterClient client, List<String> runs) throws Exception {
    if (!waits) {
      return ExitCode.OK.code();
    }
    WaitScreen screen = new WaitScreen(out, TerminalProbe.ofThisProcess());
    return new AwaitedSearches(client, cluster, screen, runs).follow();
  }

  /** Submits a search and returns its name. */
  private String submit(ClusterClient client, ConfigSources sources, Snapshots sent)
      throws InvalidConfigException, ClusterException, InterruptedException, SearchFailedException {
    ResolvedConfig resolved = StartFolder.record(sources.forCluster()).resolve();
    PrintWriter err = spec.commandLine().getErr();
    try {
      resolved =
          FittedDefaults.of(resolved, 2, err::println); // a worker each for the winner and the LSTM
    } catch (SearchFailedException e) {
      RecipeLines.ofSearch(resolved.settings()).forEach(err::println);
      err.println(
          "note: this machine cannot read the text, so size, vocabulary and dropout are not fitted to it");
    }
    String run =
        client.submit(
            resolved.settings().run().id(),
            resolved
                .absolute()
                .with(ProjectUpload.KEY, sent.code())
                .with(SentText.KEY, sent.text())
                .searchText(),
            priority,
            weight);
    if (waits) {
      out.printf("search %s is submitted; Ctrl-C leaves it running%n", run);
      return run;
    }
    out.printf(
        "search %s is submitted; %s shows its progress%n", run, SuggestedCommand.of("top", run));
    String message = message(client, run);
    if (!message.isEmpty()) {
      out.println(message);
    }
    return run;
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
