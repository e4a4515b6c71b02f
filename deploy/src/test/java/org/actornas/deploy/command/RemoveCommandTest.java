package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.SearchBook;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RemoveCommandTest {
  @Test
  void a_search_that_is_stopping_is_deleted_after_its_end(@TempDir Path runs) throws Exception {
    Path run = Files.createDirectory(runs.resolve("first"));
    Files.createFile(run.resolve("config.conf"));
    HostedSearch search =
        HostedSearch.accepted("first", 0, "2026-01-02T03:04:05Z", "").stopping("a user");
    SearchBook book = SearchBook.open(runs);
    book.save(search);
    StringWriter err = new StringWriter();
    CommandLine rm =
        new CommandLine(new RemoveCommand())
            .registerConverter(GivenRun.class, GivenRun::new)
            .setErr(new PrintWriter(err));

    CompletableFuture<Integer> code =
        CompletableFuture.supplyAsync(() -> rm.execute("--yes", run.toString()));
    Awaitility.await().until(err::toString, text -> text.contains("first is stopping"));
    assertThat(run).exists();
    book.save(search.over(SearchStage.STOPPED, ""));

    assertThat(code.get()).isZero();
    assertThat(run).doesNotExist();
  }
}
