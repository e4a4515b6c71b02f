package org.actornas.deploy.command;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.study.StudyLists;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.terminal.DistinctLines;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.protocol.log.Diagnostic;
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
import org.actornas.tensorflow.Device;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Submit a search to a running cluster. The search does not need this terminal.",
      "With --strategies, --seeds, --vary or their keys in study, submit a study: a search for each strategy and seed, at whose"
          + " end some architectures are trained from scratch."
    })
final class SubmitCommand implements Callable<Integer> {
  private static final int MOST_EXPECTED = 10_000;

  private final PrintStream out;

  @Spec private CommandSpec spec = CommandSpec.create();

  private final Consumer<String> notes =
      new DistinctLines(line -> spec.commandLine().getErr().println(line));

  @Mixin(name = TextArgument.NAME)
  private TextArgument text = new TextArgument();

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

  @Option(
      names = "--expect-workers",
      paramLabel = "N",
      description =
          "Size the model of the recipe one-stage for N workers in all (those that the cluster has now).")
  private @Nullable Integer expectedWorkers;

  @Option(
      names = "--expect-gpu-memory",
      paramLabel = "GIB",
      description = "Size that model for workers on GPUs, of which the smallest has this many GiB.")
  private @Nullable Double expectedGib;

  @Option(names = "--wait", description = AwaitedSearches.HELP)
  private boolean waits;

  /** An option of {@code nas run}, declared here only to reject it with a helpful message. */
  @Option(names = "--workers", hidden = true)
  private @Nullable String workers;

  @Option(names = "--out", hidden = true)
  private @Nullable String directory;

  /** The versions of what the cluster has received, by their keys. */
  private record Snapshots(Map<String, String> versions) {
    ResolvedConfig in(ResolvedConfig config) {
      ResolvedConfig all = config;
      for (Map.Entry<String, String> version : versions.entrySet()) {
        all = all.with(version.getKey(), version.getValue());
      }
      return all;
    }
  }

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
    text.addTo(config);
    requireExpectable("--expect-workers", expectedWorkers);
    requireExpectable("--expect-gpu-memory", expectedGib);
    ConfigSources given = config.sources().forCluster();
    ResolvedConfig resolved =
        StartFolder.record(searches.areGiven() ? given.forStudy() : given).resolve();
    resolved.notes().forEach(this::print);
    SettingNotes.ofEvaluation(resolved).forEach(this::print);
    ClusterClient client = cluster.clientOnceStarted();
    if (!searches.areGiven(resolved.settings().study())) {
      Snapshots sent = send(client, resolved);
      SettingNotes.ofStrategy(resolved).forEach(this::print);
      return follow(client, List.of(submit(client, config.sourcesOfSearch(), sent)));
    }
    return submitStudy(client, resolved);
  }

  private void print(Diagnostic diagnostic) {
    notes.accept(diagnostic.line());
  }

  private int submitStudy(ClusterClient client, ResolvedConfig resolved) throws Exception {
    PrintWriter err = spec.commandLine().getErr();
    SearchConfig settings = resolved.settings();
    SearchConfig.Run usual = settings.run();
    StudyLists lists =
        searches
            .lists(settings.study())
            .or(StudyLists.once(List.of(StudyRun.Method.of(usual)), usual.seed()));
    searches.check(lists, settings);
    List<StudyRun> plan = lists.runs();
    for (StudyRun run : plan) {
      if (run.seed() == plan.get(0).seed()) { // find a wrong value before anything is submitted
        StudyOptions.idleKeys(run, sources(run, settings).resolve()).forEach(notes);
      }
    }
    Map<Map<String, String>, Snapshots> sent = new HashMap<>();
    List<String> submitted = new ArrayList<>();
    int rejected = 0;
    for (StudyRun run : plan) {
      ConfigSources sources = sources(run, settings);
      ResolvedConfig search = StartFolder.record(sources).resolve();
      // only these keys can name other files
      Map<String, String> files =
          search
              .settings()
              .settings(List.of("nas.corpus", "nas.evaluation", "nas.run.strategy-class"));
      if (!sent.containsKey(files)) {
        sent.put(files, send(client, search));
      }
      String id = search.settings().run().id();
      try {
        submitted.add(submit(client, sources, Objects.requireNonNull(sent.get(files))));
      } catch (ClusterException e) {
        if (e.reason() != ClusterException.Reason.REJECTED) {
          throw e;
        }
        rejected++; // the run may exist already
        err.printf("%s is not submitted: %s%n", id, e.getMessage());
      }
    }
    if (!usual.id().isEmpty()) {
      out.printf(
          "when the searches are over, %s compares them%n",
          cluster.suggestRemote("report", usual.id()));
    }
    int code = follow(client, submitted);
    return rejected > 0 && code == ExitCode.OK.code() ? ExitCode.CLUSTER_REJECTED.code() : code;
  }

  private ConfigSources sources(StudyRun run, SearchConfig study) {
    String name = study.run().id();
    ConfigSources sources =
        config
            .sources()
            .forCluster()
            .forStudy()
            .varying(searches.sourceOfVariants(), run.variant())
            .option("--run-id", "facts.study", name)
            .option("--run-id", "run.id", name.isEmpty() ? run.id() : name + "-" + run.id());
    run.settings(study).forEach((key, value) -> sources.option("a study", key, value));
    return sources;
  }

  /** Sends the code, the data and the text of a search. */
  private Snapshots send(ClusterClient client, ResolvedConfig resolved) throws Exception {
    PrintWriter err = spec.commandLine().getErr();
    Path project = resolved.settings().evaluation().program().folders().start();
    Map<String, String> versions =
        new HashMap<>(new ProjectUpload(client, err::println).send(resolved.settings(), project));
    versions.put(
        SentText.KEY, TextUpload.send(resolved.absolute().settings(), client, err::println));
    return new Snapshots(versions);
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
    try {
      resolved =
          FittedDefaults.onCluster(
              resolved,
              nodes(client, resolved),
              announced(),
              first -> first.lines().forEach(notes));
    } catch (SearchFailedException e) {
      RecipeLines.ofSearch(resolved.settings()).forEach(notes);
      print(
          Diagnostic.note(
              "not-fitted",
              "this machine cannot read the text, so size, vocabulary and dropout are not fitted to it"));
    }

    String run =
        client.submit(
            resolved.settings().run().id(),
            sent.in(resolved.absolute()).searchText(),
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

  private static void requireExpectable(String option, @Nullable Number given)
      throws CommandException {
    if (given != null && !(given.doubleValue() >= 1 && given.doubleValue() <= MOST_EXPECTED)) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s is %s. It must be between 1 and %d".formatted(option, given, MOST_EXPECTED));
    }
  }

  private ExpectedWorkers.Announced announced() {
    return new ExpectedWorkers.Announced(
        expectedWorkers == null ? OptionalInt.empty() : OptionalInt.of(expectedWorkers),
        expectedGib == null ? 0 : Math.round(expectedGib * (1 << 30)));
  }

  /** Returns the nodes that can take a new search, if it has a text to fit. */
  private static List<ExpectedWorkers.Node> nodes(ClusterClient client, ResolvedConfig search)
      throws ClusterException, InterruptedException {
    if (search.settings().text().isEmpty()) {
      return List.of();
    }
    return client.status("").nodes().stream()
        .filter(node -> node.reachable() && !node.draining())
        .map(
            node ->
                new ExpectedWorkers.Node(
                    node.devices().stream().map(Device::new).toList(), node.gpuBytesPerWorker()))
        .toList();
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
