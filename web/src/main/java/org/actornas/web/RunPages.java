package org.actornas.web;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.marshalling.sse.EventStreamMarshalling;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.actornas.analysis.measure.Importance;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.UnrepresentableArchitectureException;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.Presentation;
import org.actornas.runs.Run;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunsFolder;
import org.actornas.runs.TrialsCsv;
import org.actornas.runs.json.ObjectiveRow;
import org.actornas.search.config.Runs;
import org.actornas.search.logging.RecordedLog;
import org.actornas.transfer.DaemonThreads;
import org.actornas.web.Requests.MissingException;

/**
 * Serves the data of the web page in {@code /api/}. The caller puts the route behind an {@link
 * AccessToken}. No endpoint changes a search. docs/openapi.yaml describes the requests.
 */
public final class RunPages extends AllDirectives {

  /** The form of an architecture that is its drawing. */
  static final String DRAWING = "svg";

  private final Place place;
  private final Path nodeLogs;
  private final Path folder;
  private final RunsFolder runs;

  private final Requests requests;
  private final LatestExports exports;
  private final Executor reports = Executors.newSingleThreadExecutor(DaemonThreads.named("report"));

  /**
   * Describes this server to the page.
   *
   * @param folder the runs folder
   * @param version the program's version and commit
   * @param cluster whether a core node of a cluster serves the page
   */
  public record Place(String folder, String version, boolean cluster) {}

  /** Computes an answer from a run. */
  @FunctionalInterface
  private interface OfRun {
    Object of(RunSnapshot record, Parameters parameters) throws Exception;
  }

  /**
   * @param folder the runs folder
   * @param nodeLogs the log folder of this node. It also holds the log lines of runs on a cluster,
   *     which have no log folder of their own
   */
  public RunPages(
      ActorSystem<?> system, Path folder, Path nodeLogs, Place place, LatestExports.Source models) {
    this.exports = new LatestExports(models);
    this.folder = folder;
    this.nodeLogs = nodeLogs;
    this.place = place;
    this.runs = Runs.below(folder);

    this.requests = new Requests(system);
  }

  public Route route() {
    return get(() -> pathPrefix("api", this::data));
  }

  private Route data() {
    return concat(
        requests.json("place", parameters -> place),
        requests.json("runs", parameters -> list(parameters.all("run"))),
        requests.json("run", parameters -> RunDetails.of(run(parameters))),
        ofRun("cells", (record, parameters) -> new CellQuery(parameters, record).result()),
        ofRun("cell", RunPages::cell),
        ofRun("controller", (record, parameters) -> ControllerView.of(record)),
        requests.json("memory", parameters -> MemoryView.of(run(parameters))),
        ofRun(
            "effects",
            (record, parameters) ->
                EffectsView.of(
                    record, objective(parameters, record).orElse(record.objectives().main()))),
        ofRun("importance", RunPages::importance),
        ofRun(
            "trials",
            (record, parameters) ->
                TrialsView.of(record, objective(parameters, record).orElse(record.shown().main()))),
        ofRun("curves", (record, parameters) -> CurvesView.of(record, line(parameters, record))),
        requests.json("output", this::output),
        path("csv", () -> requests.response(this::csv)),
        requests.json("log", this::log),
        path("drawing", () -> requests.response(this::drawing)),
        path("export", () -> requests.response(this::export)),
        path("best", () -> requests.response(this::best)),
        path("front", () -> requests.response(asked -> RunDownloads.front(run(asked)))),
        path(
            "trial",
            () -> requests.response(asked -> RunDownloads.trial(run(asked), trial(asked)))),
        path("record", () -> requests.response(asked -> RunDownloads.record(run(asked)))),
        path("copy", () -> requests.response(asked -> RunDownloads.copy(run(asked)))),
        requests.json("timeline", parameters -> TimelineView.of(run(parameters))),
        requests.json("printed", this::printed),
        // reports are slow, so they have no timeout. They are generated one at a time to limit
        // memory use.
        path("report", () -> withoutRequestTimeout(() -> requests.response(this::report, reports))),
        path(
            "changes",
            () ->
                respondWithHeader(
                    RawHeader.create(
                        "X-Accel-Buffering", "no"), // or else nginx collects the events
                    () ->
                        completeOKWithFuture(
                            CompletableFuture.supplyAsync(
                                () -> Changes.of(runs, requests.blocking()), requests.blocking()),
                            EventStreamMarshalling.toEventStream()))));
  }

  private Route ofRun(String path, OfRun answer) {
    return requests.json(path, parameters -> answer.of(run(parameters).read(), parameters));
  }

  /**
   * @param terms for each objective, the terms of the first run that has it
   */
  private record RunList(List<RunSummary> runs, Collection<Terms> terms) {}

  /** Summarizes the named runs that exist, or else all runs, the latest first. */
  private RunList list(List<String> names) throws IOException {
    List<Run> listed = new ArrayList<>();
    if (names.isEmpty()) {
      listed.addAll(runs.runs());
      Collections.reverse(listed);
    } else {
      names.stream().distinct().forEach(name -> runs.run(name).ifPresent(listed::add));
    }
    List<RunSummary> summaries = new ArrayList<>();
    // A plan takes longer to read than a summary, so only one is read for each objective.
    Map<ObjectiveRow, Terms> terms = new LinkedHashMap<>();
    for (Run run : listed) {
      RunSummary summary = RunSummary.of(run);
      summaries.add(summary);
      if (summary.objective() != null) {
        terms.computeIfAbsent(
            summary.objective(), objective -> Terms.of(objective, presentation(run)));
      }
    }
    return new RunList(summaries, terms.values());
  }

  private static Presentation presentation(Run run) {
    try {
      return run.plan().problem().presentation();
    } catch (IOException e) {
      return new Presentation() {}; // the list still shows the run, and its overview shows the
      // error
    }
  }

  private Run run(Parameters parameters) throws MissingException {
    return run(parameters.required("run"));
  }

  private Run run(String name) throws MissingException {
    return runs.run(name)
        .orElseThrow(() -> new MissingException("%s has no run '%s'".formatted(folder, name)));
  }

  /**
   * Reads a run's log, or this node's log if the request names no run. A run on a cluster has no
   * log of its own, so its lines come from this node's log.
   */
  private LogView log(Parameters parameters) throws IOException, MissingException {
    String name = parameters.text("run").orElse("");
    if (name.isEmpty()) {
      return LogView.read(RecordedLog.in(nodeLogs), "", parameters);
    }
    Path run = run(name).folder();
    String search = Run.isSubmitted(run) ? String.valueOf(run.getFileName()) : "";
    return LogView.read(RecordedLog.ofRun(run, nodeLogs), search, parameters);
  }

  private static Optional<Objective> objective(Parameters parameters, RunSnapshot record) {
    List<Objective> all = record.shown().all();
    List<String> names = all.stream().map(Objective::name).toList();
    Optional<String> name = parameters.text("objective");
    if (name.isPresent() && !names.contains(name.get())) {
      throw new IllegalArgumentException(
          "objective is '%s'; expected %s".formatted(name.get(), String.join(" or ", names)));
    }
    return name.map(known -> all.get(names.indexOf(known)));
  }

  /** The requested line of the history, or else that of the best architecture. */
  private static int line(Parameters parameters, RunSnapshot record) throws MissingException {
    int line =
        parameters
            .integer("line")
            .or(() -> record.ranking().best().map(best -> RunDetails.Best.lineOf(best, record)))
            .orElse(1);
    if (line < 1 || line > record.history().size()) {
      throw new MissingException(
          "the history has no line %d; it has %d".formatted(line, record.history().size()));
    }
    return line;
  }

  private static CellView cell(RunSnapshot record, Parameters parameters) throws MissingException {
    return CellView.of(
        parameters.text("line").isPresent()
            ? record.history().get(line(parameters, record) - 1).architecture()
            : architecture(parameters, record),
        record);
  }

  private static Object importance(RunSnapshot record, Parameters parameters) {
    Objectives shown = record.shown();
    Objective objective = objective(parameters, record).orElse(shown.main());
    return Map.of(
        "importance", Importance.of(record.problem().space(), shown, objective, record.history()));
  }

  private OutputView output(Parameters parameters) throws Exception {
    Run run = run(parameters);
    RunSnapshot record = run.read();
    if (!record.ranksAllTrials() && record.presentation().program().isPresent()) {
      return OutputView.ofWorkers(run.folder());
    }
    return OutputView.of(run.folder(), record.history(), line(parameters, record));
  }

  private HttpResponse best(Parameters asked)
      throws IOException, MissingException, InterruptedException {
    Run run = run(asked);
    String unfinished = asked.text("unfinished").orElse("never");
    return switch (unfinished) {
      case "never" -> RunDownloads.best(run);
      case "stopped" -> RunDownloads.withLatest(run, exports, false);
      case "always" -> RunDownloads.withLatest(run, exports, true);
      default ->
          throw new IllegalArgumentException(
              "unfinished is %s. It must be never, stopped or always".formatted(unfinished));
    };
  }

  private HttpResponse csv(Parameters parameters) throws Exception {
    Run run = run(parameters);
    return Requests.file("text/csv; charset=UTF-8", TrialsCsv.of(run.read()))
        .addHeader(Requests.attachment(run.name() + "-trials.csv"));
  }

  private static Architecture architecture(Parameters parameters, RunSnapshot record) {
    return Parameters.parsed(
        "decisions",
        parameters.required("decisions"),
        text -> {
          Architecture architecture = Architecture.parse(text);
          // A finalist may have only the first decisions of the space.
          if (record.history().stream().noneMatch(one -> one.architecture().equals(architecture))) {
            record.problem().space().require(architecture);
          }
          return architecture;
        },
        "the numbers of the choices of all %d decisions, separated by commas"
            .formatted(record.problem().space().size()));
  }

  private static String written(RunSnapshot record, Parameters parameters, String form) {
    return record
        .presentation()
        .write(form, architecture(parameters, record))
        .orElseThrow(
            () ->
                new UnrepresentableArchitectureException(
                    "The architectures of this run have no drawings and no other forms."));
  }

  private HttpResponse drawing(Parameters parameters) throws Exception {
    RunSnapshot record = run(parameters).read();
    return Requests.file("image/svg+xml", written(record, parameters, DRAWING));
  }

  private HttpResponse export(Parameters parameters) throws Exception {
    RunSnapshot record = run(parameters).read();
    String form = parameters.required("form");
    String text = written(record, parameters, form);
    String type = form.endsWith("json") ? "json" : form.equals("svg") ? "svg" : "txt";
    return Requests.file("application/octet-stream", text)
        .addHeader(
            Requests.attachment("%s-%s.%s".formatted(record.presentation().key(), form, type)));
  }

  private static long trial(Parameters parameters) {
    return Parameters.parsed(
        "trial", parameters.required("trial"), Long::valueOf, "a whole number");
  }

  private TrialOutput printed(Parameters parameters) throws Exception {
    Map<String, Long> from = new HashMap<>();
    for (String place : parameters.all("from")) {
      if (!place.matches("[0-9]{1,18}:.+")) {
        throw new IllegalArgumentException(
            "from is '%s'; expected a byte and a file, such as 120:stdout.txt".formatted(place));
      }
      String[] parts = place.split(":", 2);
      from.put(parts[1], Long.valueOf(parts[0]));
    }
    return TrialOutput.of(run(parameters), trial(parameters), from);
  }

  private HttpResponse report(Parameters parameters) throws Exception {
    parameters.required("run");
    List<Path> folders = new ArrayList<>();
    for (String name : parameters.all("run")) {
      folders.add(run(name).folder());
    }
    return ReportPage.of(folders);
  }
}
