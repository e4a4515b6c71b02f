package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.RunFacts;
import org.actornas.runs.SearchBook;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.lifecycle.FolderLock;
import org.actornas.search.lifecycle.SearchRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code nas run --resume} accepts and rejects. */
class ResumeOptionTest {
  @TempDir private Path folder;
  private final List<SearchRequest> started = new ArrayList<>();
  private Console console = new Console();
  private Path run;

  @BeforeEach
  void startRunThatFails() throws IOException {
    int code =
        nas(SmallSearch.arguments(folder, "run", "--run-id=r", "--seed=7").toArray(String[]::new));
    assertThat(code).as(console.err()).isEqualTo(ExitCode.SEARCH_FAILED.code());
    run = folder.resolve("r");
    started.clear();
    console = new Console();
  }

  @Test
  void a_run_continues_in_its_folder_with_its_own_configuration() throws IOException {
    facts(false).write(run, FileChanges.unfenced());

    resume();

    assertThat(started).hasSize(1);
    assertThat(started.get(0).run().path()).isEqualTo(run);
    assertThat(started.get(0).settings().run().seed()).isEqualTo(7);
  }

  @Test
  void the_command_resume_passes_its_options_to_the_search() {
    nas("resume", run.toString(), "--epochs=5", "--set=log.max-files=3", "--workers=3");

    assertThat(started).as(console.err()).hasSize(1);
    assertThat(started.get(0).run().path()).isEqualTo(run);
    assertThat(started.get(0).settings().values())
        .containsEntry("nas.search.epochs", "5")
        .containsEntry("nas.log.max-files", "3")
        .containsEntry("nas.workers.count", "3");
  }

  @Test
  void a_study_is_not_resumed_as_a_search() throws IOException {
    Files.createFile(Files.createDirectory(run.resolve("enas-1")).resolve("history.jsonl"));

    assertThat(nas("resume", run.toString())).isEqualTo(ExitCode.USAGE.code());
    assertThat(console.err()).contains("is a study", "--run-id r");
    assertThat(started).isEmpty();
  }

  @Test
  void a_complete_run_is_rejected() throws IOException {
    facts(true).write(run, FileChanges.unfenced());

    assertThat(resume()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(console.err()).contains("the run in " + run + " is complete");
    assertThat(RunFacts.exist(run)).isTrue();
    assertThat(resume("--epochs=1")).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(started).isEmpty();
  }

  @Test
  void a_complete_run_continues_with_more_epochs() throws IOException {
    facts(true).write(run, FileChanges.unfenced());

    resume("--epochs=5");

    assertThat(started)
        .extracting(search -> search.settings().search().epochs())
        .containsExactly(5);
  }

  @Test
  void a_run_that_cannot_continue_keeps_its_configuration() throws IOException {
    facts(true).write(run, FileChanges.unfenced());
    String config = Files.readString(run.resolve("config.conf"));

    assertThat(resume("--epochs=5")).isEqualTo(ExitCode.SEARCH_FAILED.code());

    assertThat(run.resolve("config.conf")).hasContent(config);
  }

  @ParameterizedTest
  @ValueSource(strings = {"run --resume /", "show /"})
  void the_root_is_not_the_folder_of_a_run(String command) {
    assertThat(nas(command.split(" "))).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(console.err()).contains("/ is not the folder of a run: it has no config.conf");
  }

  @Test
  void a_folder_without_a_run_is_rejected_and_not_written() throws IOException {
    Path lock = RunFile.LOCK.in(run);
    Files.delete(run.resolve("config.conf"));
    Files.deleteIfExists(lock);

    assertThat(resume()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(console.err()).contains(run + " is not the folder of a run");
    assertThat(lock).doesNotExist();
  }

  @Test
  void a_run_of_a_cluster_is_rejected() throws IOException {
    SearchBook.open(folder).save(HostedSearch.accepted("r", 0, "2026-01-01T00:00:00Z", ""));

    assertThat(resume()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(console.err()).contains("a search on a cluster; only a core node can continue it");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--seed=8", "--preset=demo", "--set=search.controller-steps=3", "--out=elsewhere"})
  void other_options_of_the_configuration_are_rejected(String option) {
    assertThat(resume(option)).isEqualTo(ExitCode.USAGE.code());
    assertThat(console.err()).contains("when a search is resumed", "start a new search");
  }

  @Test
  void a_run_that_another_command_is_using_is_rejected() throws Exception {
    facts(false).write(run, FileChanges.unfenced());
    try (FolderLock lock = FolderLock.take(run)) {
      assertThat(resume()).isEqualTo(ExitCode.CONFIGURATION.code());
    }

    assertThat(console.err()).contains("another command is using " + run);
    assertThat(RunFacts.exist(run)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"best/result.json", "checkpoints/from-scratch"})
  void a_run_whose_best_cell_was_trained_is_rejected(String name) throws IOException {
    Path trained = run.resolve(name);
    Files.createDirectories(trained.getParent());
    Files.writeString(trained, "");

    assertThat(resume()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(console.err()).contains(trained.toString());
    assertThat(started).isEmpty();
  }

  @Test
  void the_configuration_of_a_run_reads_nothing_else_of_this_machine() throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", request -> requests.add(request.getRequestURI().toString()));
    server.start();
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/x.conf";
      for (String line :
          List.of(
              "include url(\"" + url + "\")",
              "include file(\"/etc/hostname\")",
              "nas.corpus.path = ${HOME}",
              "nas.cluster.port = 1")) {
        Files.writeString(run.resolve("config.conf"), line);
        assertThat(resume()).as(line).isEqualTo(ExitCode.CONFIGURATION.code());
      }
    } finally {
      server.stop(0);
    }
    assertThat(requests).isEmpty();
    assertThat(started).isEmpty();
  }

  @Test
  void the_akka_keys_of_a_stored_run_are_ignored() throws IOException {
    Path config = run.resolve("config.conf");
    Files.writeString(config, Files.readString(config) + "akka.loggers = [\"some.Class\"]\n");

    resume();

    assertThat(started).singleElement().matches(request -> request.akka().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"logs/local.jsonl", ".lock", "best"})
  void a_link_in_the_folder_of_a_run_is_rejected_and_not_followed(String name) throws IOException {
    Path letter = Files.writeString(folder.resolve("letter"), "Dear");
    Files.deleteIfExists(run.resolve(name));
    Files.createSymbolicLink(run.resolve(name), letter);

    assertThat(resume()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(console.err()).contains(name + " is a symbolic link");
    assertThat(letter).hasContent("Dear");
  }

  @Test
  void a_folder_in_which_the_results_could_not_be_written_is_rejected() throws IOException {
    Path best = Files.writeString(run.resolve("best"), "mine");

    assertThat(resume()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(console.err()).contains(best + " is a file. It should be a folder");

    Files.move(best, run.resolve("elsewhere"));
    Files.createDirectories(run.resolve("run.json"));

    assertThat(resume()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(console.err()).contains("run.json is a folder. It should be a file");
  }

  private int resume(String... more) {
    List<String> arguments = new ArrayList<>(List.of("run", "--resume", run.toString()));
    arguments.addAll(List.of(more));
    return nas(arguments.toArray(String[]::new));
  }

  private int nas(String... arguments) {
    return console.run(
        request -> {
          started.add(request);
          throw new SearchFailedException(SearchFailedException.Reason.SEARCH, "broke off");
        },
        arguments);
  }

  private static RunFacts facts(boolean complete) {
    return new RunFacts(
        1,
        "r",
        "enas",
        Optional.of("fixed"),
        7,
        "code",
        complete,
        4,
        Optional.empty(),
        Optional.of(new CorpusFacts("text", "hash", 1, 1, 1, 3, 2.5, UnknownWords.NOT_RECORDED)),
        new RunFacts.MachineFacts("system", 1, "17", "2.18", 1, "cpu"),
        "2026-01-02T03:04:05Z",
        Map.of(),
        Map.of());
  }
}
