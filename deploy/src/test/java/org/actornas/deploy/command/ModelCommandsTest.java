package org.actornas.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.search.SmallRuns;
import org.actornas.search.StoredRuns;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code nas generate} and {@code nas score}. */
class ModelCommandsTest {
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private static Path home;
  private static Path words;
  private static Path characters;
  private static Path testSplit;

  @TempDir private Path folder;

  @BeforeAll
  static void train() throws IOException {
    Path runs = home.resolve("runs");
    for (String tokens : List.of("words", "characters")) {
      Ended ended =
          SmallSearch.nas(
              runs,
              "train",
              "--architecture=0 0 1",
              "--run-id=" + tokens,
              "--set=corpus.tokens=" + tokens);
      assertThat(ended.code()).as(ended.err()).isZero();
    }
    words = runs.resolve("words");
    characters = runs.resolve("characters");
    testSplit = runs.resolve("text/test.txt");
  }

  private static Ended nas(Object... arguments) {
    return SmallSearch.plain(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
  }

  private static List<String> lines(Object... arguments) {
    Ended ended = nas(arguments);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended.out().lines().toList();
  }

  private static JsonNode json(Object... arguments) throws IOException {
    return JSON.readTree(lines(arguments).get(0));
  }

  private static void assertFails(Ended ended, ExitCode code, String message) {
    assertThat(ended.err()).contains(message);
    assertThat(ended.code()).isEqualTo(code.code());
    assertThat(ended.out()).isEmpty();
  }

  private static void assertReproducesResult(Path best, Path text) throws IOException {
    JsonNode result = JSON.readTree(best.resolve("result.json").toFile());
    JsonNode score = json("score", best, text, "--json", "--streams", result.get("test_streams"));
    assertThat(score.get("perplexity").asDouble())
        .isCloseTo(result.get("test_perplexity").asDouble(), withinPercentage(1e-3));
    assertThat(score.get("tokens_scored").asInt()).isEqualTo(result.get("tokens_scored").asInt());
  }

  private Path copyOfBest(Path run) throws IOException {
    return SmallRuns.copy(run.resolve("best"), folder.resolve("copy of " + run.getFileName()));
  }

  private Path text(String content) throws IOException {
    return Files.writeString(folder.resolve("text.txt"), content);
  }

  @Test
  void a_copy_of_best_reproduces_the_test_perplexity() throws IOException {
    assertReproducesResult(copyOfBest(words), testSplit);
    assertReproducesResult(copyOfBest(characters), testSplit);
  }

  @ParameterizedTest
  @CsvSource({"journal,trained", "format-10,train-finished", "format-10,study/enas-1"})
  void the_models_of_earlier_releases_score_and_generate(String format, String name)
      throws IOException {
    Path release = StoredRuns.named(format).folder();
    Path run = release.resolve("stored").resolve(name);

    assertReproducesResult(copyOfBest(run), release.resolve("corpus/test.txt"));
    assertThat(lines("generate", run)).hasSize(5).doesNotContain("");
  }

  @Test
  void a_model_without_rules_for_reading_takes_those_of_its_run() throws IOException {
    Path run = SmallRuns.copy(characters, folder.resolve("run"));
    Files.delete(run.resolve("best/reading.json"));

    assertReproducesResult(run.resolve("best"), testSplit);
  }

  @Test
  void a_model_without_unk_skips_unknown_words_and_says_so() throws IOException {
    Path run = StoredRuns.named("journal").folder().resolve("stored/trained");

    Ended score = nas("score", run, text("the zebra\n"));

    assertThat(score.out()).containsPattern("tokens scored +2\\R");
    assertThat(score.err()).contains("skipped the unknown words: 50.0 % (1 of 2)");
    assertThat(nas("generate", run, "--prompt=zebra").err()).contains("skips them: zebra");
  }

  @Test
  void a_seed_repeats_the_sentences_and_temperature_zero_needs_none() {
    assertThat(lines("generate", words, "--seed=3", "-n=9"))
        .hasSize(9)
        .isEqualTo(lines("generate", words, "--seed=3", "-n=9"))
        .isNotEqualTo(lines("generate", words, "--seed=4", "-n=9"));
    assertThat(lines("generate", words, "--temperature=0").stream().distinct()).hasSize(1);
  }

  @Test
  void sentences_have_unk_only_on_request_and_keep_to_their_length() {
    assertThat(lines("generate", words, "--seed=1", "-n=50", "--max-length=4"))
        .allMatch(line -> line.matches("[a-f]( [a-f]){0,3}"));
    assertThat(lines("generate", words, "--seed=1", "-n=50", "--allow-unknown"))
        .anyMatch(line -> line.contains("<unk>"));
  }

  @Test
  void a_sentence_continues_the_prompt_whose_unknown_words_are_named() throws IOException {
    Ended ended = nas("generate", words, "--prompt=a Zebra  b", "--json", "-n=1", "--max-length=1");

    JsonNode sentence = JSON.readTree(ended.out());
    assertThat(ended.err()).contains("reads them as <unk>: Zebra");
    assertThat(sentence.get("text").asText()).matches("a Zebra b [a-f]");
    assertThat(sentence.get("tokens").asInt()).isOne();
    assertThat(sentence.get("unknown_in_prompt").toString()).isEqualTo("[\"Zebra\"]");
  }

  @Test
  void characters_are_joined_to_words() {
    assertThat(lines("generate", characters, "--prompt=ab c ", "--seed=1"))
        .allMatch(line -> line.matches("ab c [a-f ]+"));
  }

  @Test
  void the_score_of_a_line_does_not_depend_on_other_lines() throws IOException {
    double alone = json("score", words, text("c zebra"), "--json").get("perplexity").asDouble();
    Path text = text("a b c\n\nc zebra\n");

    List<String> scores = lines("score", words, text, "--per-line", "--json");

    assertThat(JSON.readTree(scores.get(2)).get("perplexity").asDouble()).isEqualTo(alone);
    assertThat(scores.get(3)).contains("summary", "\"tokens_scored\":8", "\"unknown_share\":0.2");
    assertThat(lines("score", words, text, "--per-line").get(3))
        .startsWith("3\t")
        .endsWith("\t3\t1\tc zebra");
  }

  @Test
  void a_text_is_read_as_a_corpus_is() throws IOException {
    List<String> plain = lines("score", words, text("a b\nc\n"));
    Path wide = Files.writeString(folder.resolve("wide.txt"), "a\tb\r\nc", UTF_16);
    Path records = text("{\"body\": \"a b\"}\n{\"body\": \"c\"}\n");

    assertThat(lines("score", words, wide)).isEqualTo(plain);
    assertThat(lines("score", words, records, "--text-field=body")).isEqualTo(plain);
    assertFails(nas("score", words, records), ExitCode.CORPUS, "with --text-field=NAME");
  }

  @Test
  void a_run_is_found_by_its_name_and_scores_standard_input() throws Exception {
    Path output = folder.resolve("output");
    Process process =
        SmallSearch.process(output, List.of(), List.of("score", "words", "-"), home, Map.of());
    try {
      try (OutputStream in = process.getOutputStream()) {
        in.write("a b c\n".getBytes(UTF_8));
      }
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }

    assertThat(Files.readString(output)).containsPattern("tokens scored +4\\R");
  }

  @Test
  void an_unusable_text_is_rejected() throws IOException {
    assertFails(nas("score", words, folder), ExitCode.CORPUS, "is a folder");
    assertFails(nas("score", words, folder.resolve("none")), ExitCode.CORPUS, "does not exist");
    assertFails(nas("score", words, text("\n")), ExitCode.CORPUS, "is empty");
    assertFails(nas("score", words, text("a b"), "--streams=2"), ExitCode.CORPUS, "too few");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "generate r --sentences 0",
        "generate r --max-length 0",
        "generate r --temperature -1",
        "generate r --temperature NaN",
        "score r --streams 0 f",
        "score r --streams 2 --per-line f"
      })
  void a_wrong_option_is_named(String command) {
    String[] arguments = command.split(" ");

    assertFails(SmallSearch.plain(arguments), ExitCode.USAGE, arguments[2]);
  }

  @Test
  void a_folder_without_a_model_is_rejected_with_the_next_step() throws IOException {
    assertFails(nas("generate", folder), ExitCode.UNREADABLE_RUN, "is not a run");

    Path run = SmallRuns.copy(words, folder.resolve("run"));
    Files.delete(run.resolve("best/result.json"));
    assertFails(nas("generate", run), ExitCode.UNREADABLE_RUN, "nas train " + run);
    assertFails(
        nas("generate", copyOfBest(run)), ExitCode.UNREADABLE_RUN, "result.json is missing");

    Files.delete(run.resolve("run.json"));
    Disk.deleteAll(run.resolve("checkpoints"));
    assertFails(nas("generate", run), ExitCode.UNREADABLE_RUN, "Let its search finish");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vocabulary.txt", "reading.json", "saved_model/saved_model.pb"})
  void a_truncated_file_is_named(String name) throws IOException {
    Path best = copyOfBest(words);
    Path file = best.resolve(name);
    byte[] bytes = Files.readAllBytes(file);

    for (int length : new int[] {bytes.length / 2, 0}) {
      Files.write(file, Arrays.copyOf(bytes, length));
      assertFails(nas("generate", best), ExitCode.UNREADABLE_RUN, file + " is damaged");
    }
  }
}
