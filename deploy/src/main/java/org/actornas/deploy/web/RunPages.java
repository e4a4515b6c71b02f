package org.actornas.deploy.web;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.marshalling.sse.EventStreamMarshalling;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.PathMatchers;
import akka.http.javadsl.server.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.actornas.analysis.drawing.CellDot;
import org.actornas.analysis.drawing.CellSvg;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.folder.Run;
import org.actornas.deploy.folder.RunSnapshot;
import org.actornas.deploy.folder.RunsFolder;
import org.actornas.deploy.web.Requests.MissingException;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.ArchitectureForm;
import org.actornas.protocol.architecture.RecurrentCell;
import org.actornas.protocol.architecture.UnrepresentableArchitectureException;
import org.actornas.protocol.transfer.DaemonThreads;

/**
 * Serves the web page at {@code /}, its files in {@code /assets/} and its data in {@code /api/}.
 * All endpoints are read-only. docs/openapi.yaml describes the requests.
 */
public final class RunPages extends AllDirectives {
  /**
   * The content security policy. A browser runs only scripts from the page's own files, and loads
   * nothing from other machines.
   */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self'"
          + " data: blob:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors"
          + " 'none'";

  private final Place place;
  private final Path nodeLogs;
  private final Path folder;
  private final RunsFolder runs;
  private final InstantSource clock;
  private final Requests requests;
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
  private interface RunAnswer {
    Object of(RunSnapshot record, Parameters parameters) throws Exception;
  }

  /**
   * @param folder the runs folder
   * @param nodeLogs the log folder of this node. It also holds the log lines of runs on a cluster,
   *     which have no log folder of their own
   */
  public RunPages(
      ActorSystem<?> system, Path folder, Path nodeLogs, Place place, InstantSource clock) {
    this.folder = folder;
    this.nodeLogs = nodeLogs;
    this.place = place;
    this.runs = new RunsFolder(folder);
    this.clock = clock;
    this.requests = new Requests(system);
  }

  public Route route() {
    return get(
        () ->
            concat(
                pathEndOrSingleSlash(() -> asset("index.html")),
                path(PathMatchers.segment("assets").slash(PathMatchers.segment()), this::asset),
                pathPrefix("api", this::data)));
  }

  private Route data() {
    return concat(
        requests.json("place", parameters -> place),
        requests.json("runs", parameters -> Map.of("runs", summaries(parameters.all("run")))),
        requests.json(
            "run", parameters -> RunDetails.of(run(parameters.required("run")), clock.instant())),
        ofRun(
            "cells",
            (record, parameters) -> CellQuery.of(parameters, record.config().space()).on(record)),
        ofRun(
            "cell", (record, parameters) -> CellView.of(architecture(parameters, record), record)),
        ofRun("controller", (record, parameters) -> ControllerView.of(record)),
        requests.json("memory", parameters -> MemoryView.of(run(parameters.required("run")))),
        ofRun("effects", (record, parameters) -> EffectsView.of(record)),
        requests.json("log", this::log),
        path("drawing", () -> requests.response(this::drawing)),
        path("export", () -> requests.response(this::export)),
        // reports are slow, so they have no timeout. They are generated one at a time to limit
        // memory use.
        path("report", () -> withoutRequestTimeout(() -> requests.response(this::report, reports))),
        path(
            "changes",
            () ->
                completeOKWithFuture(
                    CompletableFuture.supplyAsync(
                        () -> Changes.of(runs, requests.blocking()), requests.blocking()),
                    EventStreamMarshalling.toEventStream())));
  }

  private Route ofRun(String path, RunAnswer answer) {
    return requests.json(
        path, parameters -> answer.of(run(parameters.required("run")).read(), parameters));
  }

  /** Summarizes the named runs that exist, or else all runs, the latest first. */
  private List<RunSummary> summaries(List<String> names) throws IOException {
    List<Run> listed = new ArrayList<>();
    if (names.isEmpty()) {
      listed.addAll(runs.runs());
      Collections.reverse(listed);
    } else {
      names.stream().distinct().forEach(name -> runs.run(name).ifPresent(listed::add));
    }
    return listed.stream().map(run -> RunSummary.of(run, clock.instant())).toList();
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
      return LogView.read(nodeLogs, "", parameters);
    }
    Path run = run(name).folder();
    Path own = RunFile.LOGS.in(run);
    return Files.isDirectory(own, NOFOLLOW_LINKS)
        ? LogView.read(own, "", parameters)
        : LogView.read(nodeLogs, String.valueOf(run.getFileName()), parameters);
  }

  private static Architecture architecture(Parameters parameters, RunSnapshot record) {
    return Parameters.parsed(
        "decisions",
        parameters.required("decisions"),
        text -> {
          Architecture architecture = Architecture.parse(text);
          record.config().space().require(architecture);
          return architecture;
        },
        "the numbers of the choices of all %d decisions, separated by commas"
            .formatted(record.config().space().size()));
  }

  private static RecurrentCell cell(Parameters parameters, RunSnapshot record) {
    return Parameters.parsed(
        "decisions",
        parameters.required("decisions"),
        text -> record.config().model().cell(Architecture.parse(text.replace(',', ' '))),
        "the decisions of a cell, such as 0,0,1");
  }

  private HttpResponse drawing(Parameters parameters) throws Exception {
    RunSnapshot record = run(parameters.required("run")).read();
    return Requests.file("image/svg+xml", CellSvg.draw(cell(parameters, record)));
  }

  private HttpResponse export(Parameters parameters) throws Exception {
    RunSnapshot record = run(parameters.required("run")).read();
    if (record.isByProgram()) {
      throw new UnrepresentableArchitectureException(
          "The architectures of this run are not recurrent cells, so they have no other forms.");
    }
    RecurrentCell cell = cell(parameters, record);
    String form = parameters.required("form");
    String text =
        switch (form) {
          case "svg" -> CellSvg.draw(cell);
          case "dot" -> CellDot.draw(cell);
          default ->
              ArchitectureForm.named(form).write(cell, record.config().model().cells().nodeForm());
        };
    String type = form.endsWith("json") ? "json" : form.equals("svg") ? "svg" : "txt";
    return Requests.file("application/octet-stream", text)
        .addHeader(
            RawHeader.create(
                "Content-Disposition",
                "attachment; filename=\"cell-%s.%s\"".formatted(form, type)));
  }

  private HttpResponse report(Parameters parameters) throws Exception {
    parameters.required("run");
    List<Path> folders = new ArrayList<>();
    for (String name : parameters.all("run")) {
      folders.add(run(name).folder());
    }
    return Requests.file("text/html; charset=UTF-8", ReportPage.of(folders));
  }

  private Route asset(String name) {
    return requests.response(
        parameters -> {
          Assets.Asset asset =
              Assets.named(name)
                  .orElseThrow(() -> new MissingException("the page has no file " + name));
          return Requests.file(asset.type(), asset.content())
              .addHeader(RawHeader.create("Content-Security-Policy", POLICY));
        });
  }
}
