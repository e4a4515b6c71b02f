package org.actornas.search.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.checkpoint.Disk;
import org.actornas.runs.CodeVersion;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SentTextTest {
  @TempDir private Path dir;

  private SearchConfig search(Path text, String version) throws InvalidConfigException {
    return resolved(text, version).settings();
  }

  private ResolvedConfig resolved(Path text, String version) throws InvalidConfigException {
    return new ConfigSources()
        .option("a test", "corpus.path", text.toString())
        .option("a test", "corpus.tokens", "subwords")
        .option("a test", "facts.text", version)
        .resolve();
  }

  private Path notes() throws IOException {
    Path notes = Files.createDirectories(dir.resolve("laptop/notes"));
    Files.writeString(notes.resolve("a.log"), "the first file\n");
    Files.writeString(notes.resolve("b.txt"), "the second file\n");
    Files.writeString(notes.resolve(".private"), "not read\n");
    return notes;
  }

  @Test
  void only_the_files_that_are_read_travel_and_the_rules_around_a_node_hide_none()
      throws Exception {
    Path notes = notes();
    SentText text = SentText.of(search(notes, "")).orElseThrow();
    Files.createDirectories(dir.resolve("node/.git"));
    Files.writeString(dir.resolve("node/.gitignore"), "*.log\n");
    Path texts = Files.createDirectories(dir.resolve("node/text"));

    CodeVersion sent =
        text.version(
            SavedSnapshot.unpackedIn(texts, SentText.archive(List.of(), Optional.of(text)))
                .snapshot());

    SearchConfig submitted = search(notes, sent.text());
    Path copy = SentText.in(texts, submitted).orElseThrow();
    assertThat(Disk.list(copy))
        .containsExactlyInAnyOrder(copy.resolve("a.log"), copy.resolve("b.txt"));
    SentText.requireSame(submitted.withText(copy));
    Disk.deleteAll(notes);
    assertThat(
            SentText.orOfRun(resolved(notes, sent.text()), dir.resolve("node"))
                .settings()
                .corpus()
                .path())
        .isEqualTo(copy.toString());
  }

  @Test
  void a_text_that_is_not_sent_must_be_the_same_on_the_node() throws Exception {
    Path notes = notes();
    SearchConfig submitted =
        search(notes, SentText.of(search(notes, "")).orElseThrow().version("").text());
    assertThat(SentText.in(dir, submitted)).isEmpty();

    Files.writeString(notes.resolve("b.txt"), "an older file\n");

    assertThatThrownBy(() -> SentText.requireSame(submitted))
        .hasMessageContaining(notes + " differs from the submitted text");
  }
}
