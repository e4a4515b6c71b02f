package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.languagemodel.training.BitsPerByte;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches a raw text with {@code --text}, and uses the model. */
@Tag("integration")
class RawTextCommandsTest {
  private static final JsonMapper JSON = new JsonMapper();
  private static final List<String> PEOPLE = List.of("King", "queen’s cook", "国王", "miller");

  @TempDir private static Path home;
  private static Path book;
  private static Path run;
  private static SmallSearch.Ended searched;

  @BeforeAll
  static void search() throws IOException {
    book = Files.createDirectory(home.resolve("book"));
    for (int chapter = 1; chapter <= 3; chapter++) {
      StringBuilder text = new StringBuilder("# Chapter " + chapter + "\n");
      new SplittableRandom(chapter)
          .ints(600, 0, PEOPLE.size())
          .forEach(
              who ->
                  text.append(
                      "It was late, and the %s slept.\n    “Good night.”\n\n"
                          .formatted(PEOPLE.get(who))));
      Files.writeString(book.resolve(chapter + ".md"), text);
    }
    Files.write(book.resolve("cover.png"), new byte[] {1, 2, 0, 3, 4, 5, 6, 7});
    // the run is inside the text, as with --text .
    run = book.resolve("runs/book");
    searched =
        nas(
            "run",
            "--text",
            book,
            "--out",
            book.resolve("runs"),
            "--run-id=book",
            "--recipe=parts",
            "--parameters=8k",
            "--epochs=1",
            "--workers=1",
            "--set=search.shared-minibatches=10",
            "--set=search.controller-steps=2",
            "--set=search.final-samples=2",
            "--set=finals.candidates=1",
            "--set=finals.minibatches=300",
            "--set=from-scratch.batch-size=8",
            "--set=from-scratch.adamw.learning-rate=0.03");
  }

  private static SmallSearch.Ended tried(Object... arguments) {
    return SmallSearch.plain(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
  }

  private static SmallSearch.Ended nas(Object... arguments) {
    SmallSearch.Ended ended = tried(arguments);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended;
  }

  private static JsonNode json(Object... arguments) throws IOException {
    return JSON.readTree(nas(arguments).out());
  }

  private static JsonNode result() throws IOException {
    return JSON.readTree(run.resolve("best/result.json").toFile());
  }

  @Test
  void the_search_says_what_it_read_and_compares_its_bits_with_gzip() throws IOException {
    String bits = BitsPerByte.text(result().get("test_bits_per_byte").asDouble());
    String gzip = BitsPerByte.text(result().get("gzip_bits_per_byte").asDouble());

    assertThat(searched.err()).contains("370 subwords", "of 3 files", "1 binary (cover.png)");
    assertThat(searched.out().replaceAll("\\s+", " "))
        .contains("bits per byte", bits, "gzip " + gzip, "--tokens 300");
    assertThat(nas("show", run).out()).contains(bits, "subwords");
    assertThat(result().get("test_bits_per_byte").asDouble()).isBetween(0.02, 0.5);
  }

  @Test
  void scoring_the_written_splits_reproduces_the_result(@TempDir Path splits) throws IOException {
    nas("corpus", "--config", run.resolve("config.conf"), "--out", splits);

    for (String split : List.of("valid", "test")) {
      JsonNode score =
          json(
              "score",
              "--json",
              run,
              splits.resolve(split + ".txt"),
              "--streams",
              result().get("test_streams"));
      for (String number : List.of("perplexity", "bits_per_byte")) {
        assertThat(score.get(number).asDouble())
            .isCloseTo(result().get(split + "_" + number).asDouble(), withinPercentage(1e-2));
      }
    }
  }

  @Test
  void each_byte_of_a_foreign_text_is_scored(@TempDir Path folder) throws IOException {
    Path text = Files.writeString(folder.resolve("text.txt"), "Γειά\tσου\r\n  the King");
    JsonNode score = json("score", "--json", run, text);

    assertThat(score.get("bytes_scored").asLong()).isEqualTo(Files.size(text));
    assertThat(score.get("unknown").asInt()).isZero();
    assertThat(score.get("bits_per_byte").asDouble() * Files.size(text) * Math.log(2))
        .isCloseTo(-score.get("log_probability").asDouble(), within(1e-6));
    assertThat(nas("score", "--per-line", run, text).out().lines().map(line -> line.split("\t")[5]))
        .containsExactly("text", "Γειά σου", "  the King");
  }

  @Test
  void a_passage_continues_any_prompt_over_lines() throws IOException {
    String prompt = "Γειά\n\nIt was late";
    String text =
        nas("generate", run, "--prompt", prompt, "--tokens=60", "--top-p=0.5", "--seed=1").out();
    JsonNode passage =
        json(
            "generate",
            run,
            "--prompt",
            prompt,
            "--tokens=60",
            "--top-p=0.5",
            "--seed=1",
            "--json");

    assertThat(text)
        .startsWith(prompt + ", and the")
        .contains(" slept.\n    “Good night.”\n\nIt was");
    assertThat(passage.get("text").asText().stripTrailing()).isEqualTo(text.stripTrailing());
  }

  @Test
  void without_tokens_each_sentence_is_a_line() {
    assertThat(nas("generate", run, "--prompt=It was", "-n", 3, "--top-p=0.5").out().lines())
        .hasSize(3)
        .allMatch(line -> line.matches("It was late, .* slept\\."));
  }

  @Test
  void the_run_finds_its_text_again_to_train_further(@TempDir Path folder) throws IOException {
    Path copy = SmallRuns.copy(run, folder.resolve("copy"));

    assertThat(nas("train", copy, "--epochs=3").out()).contains("before this training");
  }

  @ParameterizedTest
  @CsvSource({
    "'',subwords",
    "--epochs=2,subwords",
    "--text=glosses,subwords",
    "--data=glosses,words",
    "--preset=demo,words",
    "--set=corpus.vocabulary.max-size=500,words"
  })
  void only_the_demo_reads_the_glosses_as_raw_text_unasked(String option, String tokens) {
    Object[] arguments = Stream.of("validate", option).filter(word -> !word.isEmpty()).toArray();

    assertThat(ConfigFactory.parseString(nas(arguments).out()).getString("nas.corpus.tokens"))
        .isEqualTo(tokens);
  }

  @Test
  void a_short_time_limits_the_scored_splits_of_a_long_text(@TempDir Path folder)
      throws IOException {
    Path text =
        Files.writeString(folder.resolve("long.txt"), "a b c d e f g h i\n".repeat(400_000));
    Function<String, Integer> limit =
        option ->
            ConfigFactory.parseString(
                    nas("validate", "--data", text, "--recipe=bounded", option).out())
                .getInt("nas.corpus.max-scored-tokens");

    assertThat(limit.apply("--time=30s")).isBetween(20_000, 50_000);
    assertThat(List.of(limit.apply("--time=1h"), limit.apply("--epochs=1"))).containsOnly(0);
  }

  @Test
  void data_reads_words_even_with_the_settings_of_a_raw_run(@TempDir Path folder)
      throws IOException {
    String settings =
        nas(
                "validate",
                "--config",
                run.resolve("config.conf"),
                "--data",
                SmallRuns.corpus(folder),
                "--set=evaluation.batch-size=4",
                "--set=model.batch-size=4")
            .out();

    assertThat(ConfigFactory.parseString(settings).getString("nas.corpus.tokens"))
        .isEqualTo("words");
  }

  @Test
  void the_demo_starts_warm_from_a_search_on_words(@TempDir Path folder) {
    nas(
        "run",
        "--data=glosses",
        "--out",
        folder,
        "--run-id=words",
        "--epochs=1",
        "--workers=1",
        "--parameters=240k",
        "--set=finals.budget=0",
        "--set=search.shared-minibatches=1",
        "--set=search.controller-steps=1",
        "--set=search.final-samples=1");

    assertThat(
            ConfigFactory.parseString(
                    nas("validate", "--warm-start", folder.resolve("words")).out())
                .getString("nas.corpus.tokens"))
        .isEqualTo("words");
  }

  @Test
  void mistakes_are_named() {
    assertThat(tried("run", "--text", book, "--data", book).err()).contains("give only one");
    assertThat(tried("run", "--text", book, "--set=corpus.vocabulary.max-size=100").err())
        .contains("at least 256");
    assertThat(tried("run", "--text", home.resolve("absent")).code())
        .isEqualTo(ExitCode.CORPUS.code());
    assertThat(tried("generate", run, "--tokens=5", "-n", 2).err()).contains("exclude each other");
    assertThat(tried("generate", run, "--top-p=0").err()).contains("--top-p is 0.0");
  }
}
