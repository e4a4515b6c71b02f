package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.search.StoredRuns;
import org.actornas.search.config.ConfigSources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands read the texts and the cells that users give them in the same way. */
class GivenTextsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --data=@/empty.txt                                        | 4 | is empty
          --data=@/short.txt                                        | 4 | needs at least
          --data=@/long.txt --warm-start=@/none                     | 3 | nas.run.warm-start
          --data=@/long.txt --run-id=taken                          | 3 | a run named 'taken' exists
          --data=@/long.txt --run-id=long.txt                       | 3 | can't be written
          --data=@/long.txt --set=workers.devices=gpu:7             | 3 | TensorFlow finds only
          --set=evaluation.kind=java                                | 3 | a Java program
          --set=evaluation.kind=command --set=evaluation.command=@/no | 3 | nas.evaluation.command
          """)
  void validate_rejects_what_run_rejects_with_the_same_words(String options, int code, String why)
      throws IOException {
    Files.writeString(folder.resolve("empty.txt"), "");
    Files.writeString(folder.resolve("short.txt"), "a b\n".repeat(40));
    Files.writeString(folder.resolve("long.txt"), "a b c d\n".repeat(12_000));
    Files.writeString(Files.createDirectory(folder.resolve("taken")).resolve("config.conf"), "");

    Ended validate = nas("validate --out=@ " + options);
    Ended run = nas("run --out=@ " + options);

    assertThat(validate.code()).as(validate.err()).isEqualTo(code).isEqualTo(run.code());
    assertThat(validate.err()).contains(why).isEqualTo(run.err());
  }

  @Test
  void validate_warns_about_a_text_and_writes_nothing() throws IOException {
    Path text =
        Files.writeString(
            folder.resolve("book.txt"), "\u6211\u4EEC\u559C\u6B22\u8BFB\u4E66\n".repeat(30_000));

    Ended ended =
        nas("validate --quiet --out=@/runs --data=@/book.txt --set=corpus.tokens=characters");

    assertThat(ended.code()).isZero();
    assertThat(ended.err())
        .startsWith("warning: Of the test split, 100.0 % repeats")
        .hasLineCount(1);
    assertThat(folder.toFile().listFiles()).containsExactly(text.toFile());
  }

  @Test
  void a_stored_run_keeps_its_rules_for_reading_also_on_a_node_with_another_path()
      throws Exception {
    Path stored = StoredRuns.named("journal").folder().resolve("stored/finished/config.conf");
    for (String split : List.of("train", "valid", "test")) {
      Files.writeString(folder.resolve(split + ".txt"), "{\"text\":\"a\u00A0b\"}\n");
    }
    var node = new ConfigSources().assignment("cluster.corpus-path=" + folder).resolve().settings();

    var old = new ConfigSources().run(stored).resolve().settings().onNode(node, "old", 1);
    var fresh =
        new ConfigSources()
            .assignment("corpus.splits=spread")
            .resolve()
            .settings()
            .onNode(node, "new", 1);

    assertThat(old.corpus().load().vocabulary().words())
        .containsExactly("{\"text\":\"a\u00A0b\"}", "<eos>");
    assertThat(fresh.corpus().load().vocabulary().words()).containsExactly("a", "b", "<eos>");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, A0, 2028", "UTF-16, 3000, 0D", "UTF-16LE, 202F, 85", "UTF-32, 09, 0A"})
  void a_cell_is_read_however_an_editor_saved_it(String encoding, String space, String end)
      throws IOException {
    String json = nas("export --format=json 1,0,3").out();
    String saved =
        ("\uFEFF# a cell\n\uFEFF" + json)
            .replace(' ', (char) Integer.parseInt(space, 16))
            .replace('\n', (char) Integer.parseInt(end, 16));
    Files.write(folder.resolve("architecture.json"), saved.getBytes(Charset.forName(encoding)));

    Ended read = nas("export --format=ints @/architecture.json");

    assertThat(read.out().strip()).as(read.err()).isEqualTo("1 0 3");
  }

  @Test
  void a_syntax_error_in_a_cell_is_one_line_that_names_its_place() throws IOException {
    Files.writeString(folder.resolve("architecture.json"), "{\n  \"nodes\": 2,\n}");

    Ended read = nas("export --format=ints @/architecture.json");

    assertThat(read.err()).hasLineCount(1).contains("not JSON: line 3: Unexpected character");
  }

  /** Runs a command in which {@code @} stands for the folder. */
  private Ended nas(String command) {
    return SmallSearch.plain(command.replace("@", folder.toString()).split(" +"));
  }
}
