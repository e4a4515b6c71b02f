package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.search.SmallRuns;
import org.actornas.search.StoredRuns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that rejected commands leave no files behind, and that the suggested fixes work. */
@Tag("integration")
class RejectionTest {
  private static final Pattern ADVICE = Pattern.compile("--set (\\S+=\\d+)");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "run, valid, nas.evaluation.batch-size = 4",
    "study --no-training --strategies=random, valid, nas.evaluation.batch-size = 4",
    "train --architecture=1, test, nas.from-scratch.score-streams = 2",
    "study --strategies=random, test, nas.from-scratch.score-streams = 2"
  })
  void a_text_that_is_too_short_leaves_no_folder_and_can_be_used_as_advised(
      String command, String split, String key) throws IOException {
    List<String> options = new ArrayList<>(List.of(command.split(" ")));
    String name = options.remove(0);
    options.addAll(List.of("--run-id", "new", "--set", "study.retrained-cells=1"));
    SmallRuns.corpus(folder);
    Path text = folder.resolve("text").resolve(split + ".txt");

    Ended ended = nas(name, options, text);
    assertThat(ended.err()).contains(text.toString(), key);
    while (ended.code() == ExitCode.CORPUS.code()) {
      assertThat(folder.resolve("new")).doesNotExist();
      Matcher advice = ADVICE.matcher(ended.err());
      assertThat(advice.find()).as(ended.err()).isTrue();
      options.addAll(List.of("--set", advice.group(1)));
      ended = nas(name, options, text);
    }

    assertThat(ended.code()).as(ended.err()).isZero();
  }

  /** Runs a command after shortening the corpus file {@code shortText} to a few words. */
  private Ended nas(String command, List<String> options, Path shortText) throws IOException {
    List<String> arguments = SmallSearch.arguments(folder, command, options.toArray(String[]::new));
    Files.writeString(shortText, shortText.endsWith("test.txt") ? "a b\n" : "a b c d e f a b\n");
    return SmallSearch.plain(arguments.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "study", "train --architecture=1"})
  void a_device_that_does_not_exist_leaves_no_folder(String command) throws IOException {
    List<String> options = new ArrayList<>(List.of(command.split(" ")));
    String name = options.remove(0);
    options.addAll(List.of("--set=workers.devices=gpu:7", "--run-id=new"));

    Ended ended = SmallSearch.nas(folder, name, options.toArray(String[]::new));

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("nas.workers.devices").doesNotContain("run new");
    assertThat(folder.resolve("new")).doesNotExist();
  }

  @Test
  void a_run_whose_settings_have_changed_is_not_resumed_and_stays_as_it_was() throws IOException {
    Path run = SmallSearch.run(folder, "enas");
    replace(run.resolve("run.json"), "\"complete\" : true", "\"complete\" : false");
    replace(run.resolve("config.conf"), "node = \"highway\"", "node = \"plain\"");
    Map<Path, String> before = contents(run);

    Ended ended = SmallSearch.plain("run", "--resume", run.toString());

    assertThat(ended.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(ended.err())
        .contains("nas.search-space.node has changed from highway to plain")
        .doesNotContain("run run-enas in");
    assertThat(contents(run)).isEqualTo(before);

    replace(run.resolve("config.conf"), "node = \"plain\"", "node = \"highway\"");
    assertThat(SmallSearch.plain("run", "--resume", run.toString()).code()).isZero();
  }

  @Test
  void a_training_whose_settings_have_changed_is_not_resumed() throws IOException {
    Path run = StoredRuns.named("format-10").copy("stored/train-killed", folder);
    Map<Path, String> before = contents(run);

    Ended ended =
        SmallSearch.plain("train", "--run=" + run, "--set=from-scratch.dropout.output=0.25");

    assertThat(ended.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(ended.err())
        .contains("nas.from-scratch.dropout.output has changed from 0.1 to 0.25", "cannot be");
    assertThat(contents(run)).isEqualTo(before);
  }

  @Test
  void a_run_can_be_in_a_folder_of_any_name() throws IOException {
    String name = "-x 'y' \"z\" $HOME back\\slash 100%d %i%% a:b naïve 日本";
    Path run = SmallSearch.run(Files.createDirectory(folder.resolve(name)), "random");

    Ended again = SmallSearch.plain("run", "--resume", run.toString());
    assertThat(again.err()).contains("is complete");
    assertThat(SmallSearch.plain("train", "--run", run.toString(), "--quiet").code()).isZero();
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).containsExactly(folder.resolve(name));
    }
  }

  @Test
  void a_folder_whose_path_is_too_long_is_rejected_before_it_is_created() throws IOException {
    String name = "x".repeat(200);
    Path out = folder.resolve((name + "/").repeat(18) + name);

    Ended ended = SmallSearch.plain("run", "--preset=demo", "--out", out.toString());

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("but at most 3,695 are possible", "--out");
    assertThat(folder.resolve(name)).doesNotExist();
  }

  @Test
  void a_distribution_in_a_folder_that_java_cannot_use_says_so() throws Exception {
    Path output = folder.resolve("output.txt");

    Process nas =
        StartScript.in(folder.resolve("a:b")).start("", output, List.of("run", "--out=" + folder));

    assertThat(nas.waitFor()).isEqualTo(1);
    assertThat(output).content().contains("move it to a folder without ':'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          export --format=foo 1           | '--format': expected ints, fixed-arc, dag-json, genotype, json, dot, svg, but found 'foo'
          export --format=svg --node=x 1  | '--node': expected highway, plain, but found 'x'
          study --seeds=1,x               | expected whole numbers with commas between them, such as 1,2,3, but found 'x'
          report --permutations=1.5 r     | '--permutations': expected a whole number of at most 2,147,483,647, but found '1.5'
          top --interval=99999999999      | '--interval': expected a whole number
          status --core=a^b               | '--core': expected http://HOST:PORT, but found 'a^b'
          train --warm-start=x            | Unknown option: '--warm-start=x'
          """)
  void a_wrong_argument_is_reported_with_the_allowed_ones(String command, String message) {
    Ended ended = SmallSearch.plain(command.split(" +"));

    assertThat(ended.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(ended.err()).contains(message).doesNotContain("java", "FIXED_ARC");
  }

  @Test
  void a_configuration_or_a_cell_in_another_encoding_is_rejected() throws IOException {
    Path file = folder.resolve("latin1");
    Files.write(file, "nas.run.seed = 1 # caf\u00E9\n".getBytes(StandardCharsets.ISO_8859_1));

    Ended config = SmallSearch.plain("validate", "--config", file.toString());
    assertThat(config.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(config.err()).contains(file + " line 1 is not UTF-8");

    Files.write(file, "# caf\u00E9\n0 0 1".getBytes(StandardCharsets.ISO_8859_1));
    Ended cell = SmallSearch.plain("export", "--format=ints", file.toString());
    assertThat(cell.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(cell.err()).contains(file + " line 1 is not UTF-8");
  }

  @Test
  void a_training_has_its_own_epochs_and_time() throws IOException {
    Ended epochs = SmallSearch.nas(folder, "train", "--architecture=1", "--run-id=e", "--epochs=3");
    assertThat(epochs.code()).as(epochs.err()).isZero();
    assertThat(SmallSearch.plain("show", folder.resolve("e").toString()).out())
        .containsPattern("epochs +3\\R");

    Ended budget =
        SmallSearch.nas(
            folder,
            "train",
            "--architecture=1",
            "--run-id=b",
            "--epochs=100000",
            "--set=from-scratch.patience=0",
            "--set=from-scratch.time-budget=1 s");
    assertThat(budget.code()).as(budget.err()).isZero();
    assertThat(TrainedResult.whole(folder.resolve("b")).orElseThrow().epochs()).isLessThan(100_000);
  }

  @Test
  void the_text_of_a_search_can_be_written_and_used() throws IOException {
    Path text = folder.resolve("copy");
    String data = "--data=" + SmallRuns.corpus(folder);

    Ended written = SmallSearch.plain("corpus", data, "--out", text.toString());
    Ended again = SmallSearch.plain("corpus", data, "--out", text.toString());

    assertThat(written.code()).as(written.err()).isZero();
    assertThat(text.resolve("valid.txt")).hasSameTextualContentAs(folder.resolve("text/valid.txt"));
    assertThat(again.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(again.err()).contains(text.resolve("train.txt") + " exists");
  }

  private static void replace(Path file, String old, String text) throws IOException {
    String before = Files.readString(file);
    assertThat(before).contains(old);
    Files.writeString(file, before.replace(old, text));
  }

  /** All files but logs. */
  private static Map<Path, String> contents(Path run) throws IOException {
    Map<Path, String> contents = new HashMap<>();
    try (Stream<Path> files = Files.walk(run)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(run.resolve("logs"))) {
          contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
        }
      }
    }
    return contents;
  }
}
