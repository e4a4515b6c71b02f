package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ShrinkDataTest {
  @TempDir private Path folder;
  private final List<String> doubts = new ArrayList<>();

  private Map<String, List<?>> read(Path path, String... options) throws CommandException {
    String[] arguments =
        Stream.concat(Stream.of("--data=" + path), Stream.of(options)).toArray(String[]::new);
    return CommandLine.populateCommand(new ShrinkData(), arguments).read(doubts::add);
  }

  private Path file(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  @Test
  void lines_tables_and_json_give_the_same_texts() throws Exception {
    Path wide = folder.resolve("wide.txt");
    Files.writeString(wide, "a, b\r\n \r\ncafé\r\n", StandardCharsets.UTF_16);

    for (Path file :
        List.of(
            wide,
            file("mac.txt", "a, b\rcafé"),
            file("rows.csv", "id;Text\n1;\"a, b\"\n2;\n3;café\n"),
            file("rows.jsonl", "{\"text\":\"a, b\"}\n{\"text\":null}\n{\"text\":\"café\"}\n"))) {
      assertThat(read(file)).isEqualTo(Map.of("texts", List.of("a, b", "café")));
    }
    assertThat(doubts).isEmpty();
  }

  @Test
  void conversations_keep_their_messages_and_rows_their_groups() throws Exception {
    Path chats = file("chats.jsonl", "{\"prompt\":\"a\\nUser: b\",\"response\":\"c\"}");
    Path rows = file("rows.csv", "text,language\nhola,es\nhello,en\n");

    assertThat(read(chats).get("conversations"))
        .isEqualTo(
            List.of(
                List.of(
                    Map.of("role", "user", "content", "a\nUser: b"),
                    Map.of("role", "assistant", "content", "c"))));
    assertThat(read(rows, "--by=language").get("groups"))
        .isEqualTo(List.of(List.of("hola", "es"), List.of("hello", "en")));
    assertThat(read(rows, "--by=topic").toString()).contains("without a column 'topic'");
  }

  @Test
  void credentials_and_ignored_files_are_no_rows_unless_git_ignores_all() throws Exception {
    file("rows.txt", "a row");
    file("prod.env", "A=b");
    file("venv/lib.txt", "a library");
    file(".gitignore", "venv/");
    assertThat(read(folder)).isEqualTo(Map.of("texts", List.of("a row")));

    file(".gitignore", "*");
    assertThat(read(folder)).isEqualTo(Map.of("texts", List.of("a row", "a library")));
  }

  @Test
  void a_sample_of_many_pairs_keeps_each_pair_and_covers_the_file() throws Exception {
    int count = 2 * RowSample.MOST_ROWS;
    String rows =
        IntStream.range(0, count)
            .mapToObj(row -> "%s,%d\n".formatted(row % 7 == 0 ? "" : row, row))
            .collect(Collectors.joining());

    List<?> pairs =
        read(file("pairs.csv", "q,p\n" + rows), "--text-field=q", "--pair-field=p")
            .getOrDefault("pairs", List.of());

    assertThat(pairs).hasSizeBetween(42_000, 44_000);
    assertThat(pairs).allMatch(pair -> pair.toString().matches("\\[(\\d+), \\1]"));
    assertThat(pairs.get(pairs.size() - 1).toString()).startsWith("[999");
  }

  @Test
  void a_long_line_is_cut_between_words_and_loses_none() throws Exception {
    String line = "word ".repeat(ShrinkData.LONGEST_ROW).strip();

    List<?> texts = read(file("long.txt", line)).getOrDefault("texts", List.of());

    assertThat(texts).allMatch(text -> text.toString().length() <= ShrinkData.LONGEST_ROW);
    assertThat(texts.stream().map(Object::toString).collect(Collectors.joining(" ")))
        .isEqualTo(line);
  }

  @Test
  void a_folder_gives_its_visible_pictures_beside_its_texts() throws Exception {
    file("a/notes.txt", "one\ntwo");
    assertThat(read(folder)).isEqualTo(Map.of("texts", List.of("one", "two")));

    Path picture = file("a/cat.JPG", "");
    file("a/._cat.JPG", "");

    assertThat(read(folder))
        .containsEntry("pictures", List.of(picture.toString()))
        .containsEntry("texts", List.of("one", "two"));

    file("labels.csv", "file,label\ncat.JPG,cat\n");

    assertThat(read(folder)).containsOnlyKeys("pictures", "without_texts");
  }

  @Test
  void a_file_of_one_huge_line_is_read_in_parts() throws Exception {
    List<?> texts =
        read(file("line.txt", "word ".repeat(500_000))).getOrDefault("texts", List.of());

    assertThat(texts.stream().mapToInt(text -> text.toString().split(" ").length).sum())
        .isEqualTo(500_000);
  }

  @Test
  void long_rows_are_thinned_over_the_whole_file_and_alike_in_each_column() {
    RowSample<Integer> wide = new RowSample<>(100_000);
    RowSample<Integer> narrow = new RowSample<>(100_000);

    for (int row = 0; row < 10_000; row++) {
      wide.add(row, 100);
      narrow.add(row, 20);
    }

    assertThat(wide.rows()).hasSizeBetween(700, 1000);
    assertThat(wide.rows().values().stream().filter(row -> row >= 5000).count())
        .isBetween(300L, 600L);
    assertThat(narrow.rows()).containsAllEntriesOf(wide.rows());
  }

  @Test
  void the_records_in_a_folder_are_read_as_if_their_files_were_named() throws Exception {
    file("README.md", "# A data set");
    file("a.csv", "id,sentence,label\n1,\"one, two\",good\n");
    file("b.jsonl", "{\"sentence\":\"three\",\"label\":\"bad\"}\n");
    file("more/c.json", "[{\"id\":3,\"sentence\":\"four\"}]");

    assertThat(read(folder, "--text-field=sentence"))
        .isEqualTo(Map.of("texts", List.of("one, two", "three", "four")));
    assertThatThrownBy(() -> read(folder)).hasMessageContainingAll("a.csv", "--text-field=NAME");
    assertThat(doubts).isEmpty();
  }

  @Test
  void no_file_of_a_folder_is_left_out_because_it_cannot_be_read() throws IOException {
    Map<String, String> faulty =
        Map.of(
            "field.jsonl", "{\"review\":\"good\"}\n",
            "cut.jsonl", "{\"text\":\"good\"}\n{\"text\":",
            "list.json", "[{\"review\":\"good\"}]",
            "table.txt", "id,sentence,label\n1,good,yes\n",
            "records.txt", "{\"review\":\"good\"}\n",
            "rows.parquet", "PAR1\0");
    file("plain.txt", "One line.");

    for (String name : faulty.keySet()) {
      Path file = file(name, faulty.getOrDefault(name, ""));
      assertThatThrownBy(() -> read(folder)).hasMessageContaining(name);
      Files.delete(file);
    }
    Files.createSymbolicLink(folder.resolve("gone.txt"), folder.resolve("nothing"));
    assertThatThrownBy(() -> read(folder)).hasMessageContaining("gone.txt");
  }

  @Test
  void an_error_names_the_option_that_mends_it() throws IOException {
    Path table = file("rows.csv", "id,review\n1,good\n2,bad\n");

    assertThatThrownBy(() -> read(table)).hasMessageContainingAll("review", "--text-field=NAME");
    assertThatThrownBy(() -> read(table, "--text-field=review", "--pair-field=p"))
        .hasMessageContaining("--pair-field=NAME");
    assertThatThrownBy(() -> read(file("plain.txt", "One line."), "--pair-field=p"))
        .hasMessageContaining("has plain text");
  }

  @Test
  void wrong_options_and_missing_data_end_before_python_starts() {
    Map<String, ExitCode> cases =
        Map.of(
            "--time=1m", ExitCode.USAGE,
            "--flops=0.5 --agreement=0.9", ExitCode.USAGE,
            "--flops=0.5 --batch-size=0", ExitCode.USAGE,
            "--flops=0.5 --latency-runtime=fast", ExitCode.USAGE,
            "--flops=0.5", ExitCode.CORPUS);

    cases.forEach(
        (options, code) -> {
          String line = "shrink model --out=small --data=missing.txt " + options;
          assertThat(SmallSearch.plain(line.split(" ")).code()).as(options).isEqualTo(code.code());
        });
  }
}
