package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.checkpoint.FencedOffException;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch.Hosting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostedSearchTest {
  private static final HostedSearch RUNNING =
      HostedSearch.accepted("run", 0, "2026-01-01T00:00:00Z", "nas {}");

  @TempDir private Path runs;

  @Test
  void a_search_that_ends_was_running_or_paused_until_its_end_is_saved() {
    HostedSearch stopping = RUNNING.stopping("enough");
    HostedSearch over = stopping.over(SearchStage.STOPPED, "best cell");

    assertThat(RUNNING.shown(Hosting.READING)).isEqualTo(SearchStage.STARTING);
    assertThat(RUNNING.shown(Hosting.WORKING)).isEqualTo(SearchStage.RUNNING);
    assertThat(RUNNING.statusText(Hosting.WORKING, "")).isEmpty();
    assertThat(stopping.statusText(Hosting.WORKING, "")).startsWith("enough. It ends when");
    assertThat(stopping.shown(Hosting.ENDING)).isEqualTo(SearchStage.RUNNING);
    assertThat(stopping.statusText(Hosting.ENDING, "")).contains("files are being written");
    assertThat(RUNNING.at(SearchStage.PAUSED).shown(Hosting.ENDING)).isEqualTo(SearchStage.PAUSED);
    assertThat(over.shown(Hosting.READING)).isEqualTo(SearchStage.STOPPED);
    assertThat(over.statusText(Hosting.READING, "")).isEqualTo("best cell");
  }

  @Test
  void a_search_that_cannot_be_led_is_broken_and_says_why() {
    assertThat(RUNNING.shown(Hosting.WAITING)).isEqualTo(SearchStage.BROKEN);
    for (Hosting now : List.of(Hosting.WAITING, Hosting.READING)) {
      assertThat(RUNNING.statusText(now, "the disk is full"))
          .startsWith("the disk is full. ")
          .contains("goes on by itself", "nas stop");
    }
    assertThat(RUNNING.statusText(Hosting.WORKING, "the disk was full")).isEmpty();
  }

  @Test
  void a_host_finds_all_searches_as_they_were_saved() throws IOException {
    HostedSearch earlier = HostedSearch.accepted("z", 0, "2025-12-31T23:59:59.5Z", "a = 1");
    HostedSearch paused = RUNNING.at(SearchStage.PAUSED).stopping("enough");
    SearchBook book = SearchBook.open(runs);
    save(book, earlier);
    save(book, paused);

    assertThat(SearchBook.open(runs).searches()).containsExactly(earlier, paused);
  }

  @Test
  void a_search_whose_folder_is_deleted_is_forgotten() throws IOException {
    SearchBook book = SearchBook.open(runs);
    assertThat(book.searches()).isEmpty();
    save(book, RUNNING);

    Files.delete(runs.resolve("run").resolve(SearchBook.FILE));
    Files.delete(runs.resolve("run"));

    assertThat(book.searches()).isEmpty();
    assertThatThrownBy(() -> book.save(RUNNING)).isInstanceOf(IOException.class);
    book.save(RUNNING.over(SearchStage.STOPPED, "enough"));
    assertThat(runs.resolve("run")).doesNotExist();
  }

  @Test
  void a_damaged_search_or_one_of_another_folder_does_not_hide_the_others() throws IOException {
    SearchBook book = SearchBook.open(runs);
    save(book, RUNNING);
    Files.copy(
        runs.resolve("run").resolve(SearchBook.FILE),
        Files.createDirectory(runs.resolve("copy")).resolve(SearchBook.FILE));
    Files.writeString(
        Files.createDirectory(runs.resolve("torn")).resolve(SearchBook.FILE), "{\"version\": 3,");

    assertThat(book.searches()).containsExactly(RUNNING);
  }

  @Test
  void only_the_last_host_can_save() throws IOException {
    SearchBook old = SearchBook.open(runs);
    save(old, RUNNING);
    SearchBook next = SearchBook.open(runs);

    assertThatThrownBy(() -> old.save(RUNNING.at(SearchStage.PAUSED)))
        .isInstanceOf(FencedOffException.class);

    assertThat(next.searches()).containsExactly(RUNNING);
    next.save(RUNNING.stopping("enough"));
    assertThat(next.searches().get(0).stop()).isEqualTo("enough");
  }

  private void save(SearchBook book, HostedSearch search) throws IOException {
    Files.createDirectory(runs.resolve(search.run()));
    book.save(search);
  }
}
