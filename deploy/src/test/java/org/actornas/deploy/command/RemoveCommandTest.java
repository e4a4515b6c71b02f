package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.SearchBook;
import org.actornas.search.Version;
import org.actornas.web.WebClient;
import org.actornas.web.WebServer;
import org.actornas.web.WrittenRuns;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RemoveCommandTest {
  private final HostedSearch search =
      HostedSearch.accepted("first", 0, "2026-01-02T03:04:05Z", "").stopping("a user");
  private final StringWriter err = new StringWriter();
  private final CommandLine rm =
      new CommandLine(new RemoveCommand())
          .registerConverter(GivenRun.class, GivenRun::new)
          .setErr(new PrintWriter(err));

  @Test
  void a_search_that_is_stopping_is_deleted_after_its_end(@TempDir Path runs) throws Exception {
    Path run = Files.createDirectory(runs.resolve("first"));
    Files.createFile(run.resolve("config.conf"));
    SearchBook book = SearchBook.open(runs);
    book.save(search);

    CompletableFuture<Integer> code =
        CompletableFuture.supplyAsync(() -> rm.execute("--yes", run.toString()));
    Awaitility.await().until(err::toString, text -> text.contains("first is stopping"));
    assertThat(run).exists();
    book.save(search.over(SearchStage.STOPPED, ""));

    assertThat(code.get()).isZero();
    assertThat(run).doesNotExist();
  }

  @Test
  void a_cluster_is_awaited_before_the_user_is_asked(@TempDir Path runs) throws Exception {
    WrittenRuns.byProgram(
        runs.resolve("first"), "[{ name = a, choices = [x, y] }]", List.of("0 1"));
    SearchBook book = SearchBook.open(runs);
    book.save(search);
    StringWriter out = new StringWriter();
    InputStream keyboard = System.in;
    System.setIn(new ByteArrayInputStream(new byte[] {'n'}));
    try (WebServer server = WebServer.start(runs, "127.0.0.1", 0, List.of(), Version.current())) {
      String token = WebClient.tokenOption(server, runs);
      CompletableFuture<Integer> code =
          CompletableFuture.supplyAsync(
              () ->
                  rm.setOut(new PrintWriter(out))
                      .execute("first", "--core=" + server.address(), token));
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(err::toString, text -> text.contains("first is stopping"));
      assertThat(out.toString()).isEmpty();
      book.save(search.over(SearchStage.STOPPED, ""));

      assertThat(code.get()).isZero();
      assertThat(out.toString()).startsWith("delete first on the cluster");
    } finally {
      System.setIn(keyboard);
    }
  }
}
