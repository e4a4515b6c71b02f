package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.RunFacts;
import org.actornas.runs.SearchBook;
import org.actornas.search.SmallRuns;
import org.actornas.search.lifecycle.FolderLock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nas ls}, {@code show}, {@code logs} and {@code rm} on the folder of a finished search. */
class RunFoldersTest {
  @TempDir private static Path folder;
  private static Path run;

  @BeforeAll
  static void search() throws IOException {
    run = SmallSearch.run(folder, "random");
  }

  private static List<String> lines(String... arguments) {
    Ended ended = SmallSearch.plain(arguments);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended.out().lines().toList();
  }

  private static String error(int code, String... arguments) {
    Ended ended = SmallSearch.plain(arguments);
    assertThat(ended.code()).as(ended.out()).isEqualTo(code);
    return ended.err();
  }

  @Test
  void a_search_is_listed_with_its_state_and_results() throws IOException {
    Path other = Files.createDirectories(folder.resolve("copies/copy"));
    for (String file : List.of("history.jsonl", "epochs.csv", "config.conf")) {
      Files.copy(run.resolve(file), other.resolve(file));
    }
    assertThat(lines("ls", folder.resolve("none").toString())).hasSize(1);

    assertThat(lines("ls", folder.toString()))
        .anyMatch(
            line ->
                line.matches(
                    "run-random +finished +random +1 +2/2 +perplexity [0-9.]+ +perplexity [0-9.]+ +\\d+s.*"))
        .anyMatch(line -> line.startsWith("copies/copy  unfinished"));

    Files.writeString(other.resolve("config.conf"), "nas.search.epochs = many");
    assertThat(lines("ls", folder.toString()))
        .anyMatch(line -> line.startsWith("copies/copy  unreadable"));
  }

  @Test
  void a_finished_search_is_listed_by_its_saved_objectives_or_else_by_its_kind()
      throws IOException {
    Path copy = Files.createDirectories(folder.resolve("finished/copy"));
    for (String file : List.of("history.jsonl", "epochs.csv", "run.json")) {
      Files.copy(run.resolve(file), copy.resolve(file));
    }
    String listed = "copy +finished +random +1 +2/2 +perplexity [0-9.]+ +perplexity [0-9.]+ .*";
    assertThat(lines("ls", copy.toString())).anyMatch(line -> line.matches(listed));

    ObjectNode facts = (ObjectNode) RunFacts.JSON.readTree(copy.resolve("run.json").toFile());
    assertThat(facts.remove("objectives").at("/main/goal").asText()).isEqualTo("min");
    Files.writeString(copy.resolve("run.json"), facts.toString());
    for (String config : List.of(Files.readString(run.resolve("config.conf")), "nas {}")) {
      Files.writeString(copy.resolve("config.conf"), config);
      assertThat(lines("ls", copy.toString())).anyMatch(line -> line.matches(listed));
    }
  }

  @Test
  void a_search_that_a_cluster_has_not_started_is_queued(@TempDir Path runs) throws IOException {
    Path waiting = Files.createDirectory(runs.resolve("waiting"));
    Files.copy(run.resolve("config.conf"), waiting.resolve("config.conf"));
    HostedSearch search = HostedSearch.accepted("waiting", 0, "2026-01-02T03:04:05Z", "");
    SearchBook book = SearchBook.open(runs);
    book.save(search);

    assertThat(lines("ls", runs.toString()).get(1)).matches("waiting +queued +random +1 +0/2 .*");
    assertThat(lines("show", waiting.toString()).get(0)).matches("state +queued");
    assertThat(error(3, "rm", "--yes", waiting.toString())).contains("waits in the queue");

    book.save(search.over(SearchStage.STOPPED, ""));
    assertThat(lines("ls", runs.toString()).get(1)).matches("waiting +stopped .*");

    Files.createDirectory(waiting.resolve("checkpoints")); // now the missing files are damage
    assertThat(lines("ls", runs.toString()).get(1)).matches("waiting +unreadable .*");
  }

  @Test
  void a_preempted_search_is_queued(@TempDir Path runs) throws IOException {
    Files.delete(SmallRuns.copy(run, runs.resolve("low")).resolve("run.json"));
    HostedSearch search = HostedSearch.accepted("low", 0, "2026-01-02T03:04:05Z", "");
    SearchBook book = SearchBook.open(runs);

    book.save(search);
    assertThat(lines("ls", runs.toString()).get(1)).matches("low +running .*");
    book.save(search.at(SearchStage.QUEUED));
    assertThat(lines("ls", runs.toString()).get(1)).matches("low +queued .*");
  }

  @Test
  void a_search_is_shown_with_its_epochs_and_its_best_cell() {
    List<String> shown = lines("show", run.toString());

    assertThat(shown)
        .contains("state            finished", "search           random, seed 1")
        .anyMatch(line -> line.startsWith("best cell"))
        .anyMatch(line -> line.matches("2 +[0-9.]+ .*"));
    assertThat(error(7, "show", folder.toString())).contains("it has no config.conf");
  }

  @Test
  void the_log_shows_the_newest_lines_of_a_kind() {
    assertThat(lines("logs", run.toString(), "--event", "epoch-finished"))
        .hasSize(2)
        .allMatch(line -> line.matches("\\d\\d:\\d\\d:\\d\\d epoch-finished epoch=\\d .*"));
    assertThat(lines("logs", run.toString(), "-n", "1", "--level", "debug")).hasSize(1);
    assertThat(error(2, "logs", run.toString(), "--lines=-1")).contains("at least 0");
    assertThat(error(7, "logs", folder.toString())).contains("has no folder logs");
    assertThat(error(2, "logs", run.toString(), "--level", "loud"))
        .contains("expected error, warn, info, debug, trace, but found 'loud'");
  }

  @Test
  void only_runs_that_nobody_works_on_are_deleted() throws Exception {
    Path old = folder.resolve("old");
    Files.createDirectories(old.resolve("logs"));
    Files.writeString(old.resolve("config.conf"), "");
    try (FolderLock lock = FolderLock.take(run)) {
      assertThat(lock).isNotNull();
      assertThat(error(3, "rm", "--yes", old.toString(), run.toString()))
          .contains("run-random, so it was not deleted");
    }
    assertThat(old).exists();
    assertThat(lines("rm", "--yes", old.toString())).containsExactly("deleted " + old);
    assertThat(old).doesNotExist();
    assertThat(error(7, "rm", "--yes", folder.toString())).contains("not the folder of a run");
  }

  @Test
  void a_deletion_that_nobody_can_confirm_fails() {
    InputStream keyboard = System.in;
    System.setIn(InputStream.nullInputStream());
    try {
      assertThat(error(2, "rm", run.toString())).contains("Scripts need --yes");
    } finally {
      System.setIn(keyboard);
    }
    assertThat(run).exists();
  }
}
