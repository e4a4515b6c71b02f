package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.RunFacts;
import org.actornas.runs.SearchBook;
import org.actornas.runs.Summary;
import org.actornas.search.Version;
import org.actornas.search.config.Runs;
import org.actornas.web.WebClient;
import org.actornas.web.WebServer;
import org.actornas.web.WrittenRuns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Compares the commands on the runs behind a real web server with those on their folders. */
@Tag("integration")
class ClusterRunsTest {
  @TempDir private static Path runs;
  private static WebServer server;
  private static String token;
  private static final Map<String, String> SUMMARIES = new HashMap<>();

  @TempDir private Path home;

  @BeforeAll
  static void serve() throws Exception {
    Path config =
        Files.writeString(
            runs.resolve("tuned.conf"),
            """
            nas {
              search-space.decisions = [{ name = n, min = 1, max = 3 }]
              objectives = [{ name = acc, goal = max }, { name = ms, goal = min }]
              evaluation.kind = command
              evaluation.command = [sh, -c, "echo {n} >model; echo first; echo careful >&2; echo acc={n} ms={n}"]
              run { id = tuned, strategy = random }
            }
            """);
    SUMMARIES.put(
        "tuned", SmallSearch.plain("run", "--quiet", "--config=" + config, "--out=" + runs).out());
    List<String> cells =
        SmallSearch.arguments(
            runs,
            "run",
            "--quiet",
            "--strategy=enas",
            "--run-id=cells",
            "--set=finals.budget=5",
            "--set=finals.candidates=2");
    cells.remove("--verbose");
    SUMMARIES.put("cells", SmallSearch.plain(cells.toArray(String[]::new)).out());
    WrittenRuns.byProgram(runs.resolve("open"), "[{ name = a, choices = [x, y] }]", List.of("0 1"));
    SearchBook.open(runs).save(HostedSearch.accepted("open", 0, "2026-01-01T00:00:00Z", ""));
    Files.createDirectory(runs.resolve("open/checkpoints"));
    server = WebServer.start(runs, "127.0.0.1", 0, List.of(), Version.current());
    token = WebClient.tokenOption(server, runs);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Ended remote(String... arguments) {
    return SmallSearch.plain(
        Stream.concat(Stream.of(arguments), Stream.of("--core=" + server.address(), token))
            .toArray(String[]::new));
  }

  private static String folder(String run) {
    return runs.resolve(run).toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"tuned", "cells"})
  void a_run_is_shown_and_reported_as_its_folder_is(String run) throws IOException {
    assertThat(remote("show", run).out())
        .contains("finished")
        .isEqualTo(SmallSearch.plain("show", folder(run)).out().replace(runs + "/", ""));
    assertThat(remote("show", run, "--json"))
        .isEqualTo(SmallSearch.plain("show", folder(run), "--json"));

    Ended local = SmallSearch.plain("report", folder(run), "--out=" + home);
    Path page = Files.move(home.resolve("report.html"), home.resolve("local.html"));
    assertThat(remote("report", run, "--out=" + home)).isEqualTo(local);
    assertThat(home.resolve("report.html")).hasSameBinaryContentAs(page);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tuned", "cells"})
  void a_copy_gives_the_summary_of_nas_run_without_its_commands(String run) throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (ClusterRuns remote =
        new ClusterRuns(
            CommandLine.populateCommand(
                new ClusterOptions(), "--core=" + server.address(), token))) {
      Path copy = remote.download(run);
      new WaitScreen(
              new PrintStream(printed, true, StandardCharsets.UTF_8),
              new TerminalProbe(Map.of(), false, StandardCharsets.UTF_8))
          .summary(Summary.of(RunFacts.read(copy), Runs.at(copy).read(), copy));
    }

    String local = SUMMARIES.getOrDefault(run, "").replaceAll("\n  Next\n(.+\n)+", "");
    assertThat(withoutRoundedTimes(printed.toString(StandardCharsets.UTF_8)))
        .contains("Search finished")
        .isEqualTo(withoutRoundedTimes(local));
  }

  /** The time is rounded, and the sample gets the room that the commands leave. */
  private static String withoutRoundedTimes(String summary) {
    return summary.replaceAll("(?<=finished in).*?   |(?s)(?<=The model writes.{9}).*", "").strip();
  }

  @Test
  void the_list_has_the_rows_of_the_folder() {
    assertThat(remote("ls").out())
        .containsPattern(
            "tuned +finished +random .* acc 3\\S* .* 3\ncells +finished .* perplexity .*\nopen +running");
    assertThat(remote("ls", "tuned").out()).hasLineCount(2);
  }

  @Test
  void a_study_is_reported_by_its_name_with_each_search_once() throws Exception {
    for (String search : List.of("s-a s 1", "s-b s 2", "s-twin s 2", "s-big-a s-big 3")) {
      String[] words = search.split(" ", -1);
      SmallSearch.plain(
          "run",
          "--config=" + runs.resolve("tuned.conf"),
          "--out=" + home,
          "--run-id=" + words[0],
          "--set=facts.study=" + words[1],
          "--seed=" + words[2]);
    }

    try (WebServer core = WebServer.start(home, "127.0.0.1", 0, List.of(), Version.current())) {
      Ended ended =
          SmallSearch.plain(
              "report",
              "s",
              "--core=" + core.address(),
              WebClient.tokenOption(core, home),
              "--out=" + home.resolve("r"));

      assertThat(ended.err()).contains("s-twin has the settings of s-b");
      assertThat(home.resolve("r/report.html")).content().contains("Report on 2 runs");
    }
  }

  @Test
  void errors_name_the_run_and_not_its_copy() {
    assertThat(remote("show", "open").out()).containsPattern("state +running");
    assertThat(remote("report", "open").err()).startsWith("nas: open: it has no run.json");
    assertThat(remote("show", "other").code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
  }

  @Test
  void the_output_of_a_trial_is_the_same_on_both_sides() {
    Ended output = remote("logs", "tuned", "--trial=1");

    assertThat(output.out())
        .matches("==> stdout.txt <==\nfirst\nacc=.*\n==> stderr.txt <==\ncareful\n");
    assertThat(SmallSearch.plain("logs", folder("tuned"), "--trial=1")).isEqualTo(output);
    assertThat(remote("logs", "tuned", "--trial=1", "-n1").out())
        .isEqualTo(output.out().replace("first\n", ""));
    assertThat(remote("logs", "tuned", "--trial=7").err()).contains("no trial 7", "0 to 2");
    assertThat(remote("logs", "cells", "--trial=0").err()).contains("share their weights");
  }

  @Test
  void growing_output_is_printed_once_and_cannot_command_the_terminal() throws Exception {
    Path file = Files.createDirectories(runs.resolve("open/evaluations/1")).resolve("stdout.txt");
    StringWriter printed = new StringWriter();
    TrialPrinter printer =
        new TrialPrinter(TrialPrinter.in(runs.resolve("open"), 1), new PrintWriter(printed));

    for (String soFar : List.of("ep", "ep", "epoch\t1\033c\n")) {
      Files.writeString(file, soFar);
      printer.printNew(10);
    }

    assertThat(printed).hasToString("==> stdout.txt <==\nepoch\t1\\u001bc\n");
  }

  @Test
  void the_files_of_the_best_the_front_or_any_trial_are_fetched() throws IOException {
    Files.writeString(
        runs.resolve("tuned/evaluations/1/left-on-node.txt"),
        "Above evaluation.max-files.\nbig.bin\n");

    assertThat(remote("fetch", "tuned", "--out=" + home.resolve("best")).out())
        .contains("best/trial");
    assertThat(home.resolve("best/trial/model")).hasContent("3");
    assertThat(remote("fetch", "tuned", "--front", "--out=" + home.resolve("front")).code())
        .isZero();
    assertThat(home.resolve("front").toFile().list()).containsOnly("0", "1", "2", "pareto.csv");
    assertThat(remote("fetch", "tuned", "--trial=1", "--out=" + home.resolve("one")).err())
        .contains("warning", "evaluation.max-files", "big.bin");
    assertThat(home.resolve("one/model"))
        .hasSameBinaryContentAs(runs.resolve("tuned/evaluations/1/model"));
  }

  @Test
  void a_cluster_is_not_asked_to_delete_a_folder_or_an_open_search() {
    assertThat(remote("rm", "-y", folder("tuned")).code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(remote("rm", "-y", "tuned", "open").err())
        .contains("open is running", "nas stop open");
    assertThat(runs.resolve("tuned")).exists();
  }
}
