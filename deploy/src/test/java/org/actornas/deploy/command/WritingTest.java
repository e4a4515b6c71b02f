package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.search.SmallRuns;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.TextDecoder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trains small models of raw text, lets them write, and goes on with other texts. */
@Tag("integration")
class WritingTest {
  private static final JsonMapper JSON = new JsonMapper();
  private static final List<String> PEOPLE = List.of("king", "queen", "miller", "farmer", "sailor");
  private static final String PERSON = "(" + String.join("|", PEOPLE) + ")";

  @TempDir private static Path home;

  /** A model of a folder with the line ends of Windows. */
  private static Path book;

  private static Path chat;

  @BeforeAll
  static void train() throws IOException {
    Path chapters = Files.createDirectory(home.resolve("chapters"));
    for (int chapter = 1; chapter <= 3; chapter++) {
      Files.writeString(chapters.resolve(chapter + ".txt"), story(chapter, 700, "met", "\r\n"));
    }
    book = trained("book", "lstm", chapters);
    SplittableRandom random = new SplittableRandom(1);

    chat =
        trained(
            "chat",
            "lstm + copying 32",
            Files.writeString(
                home.resolve("chat.jsonl"),
                lines(
                    1000,
                    any ->
                        """
        {"messages": [{"role": "user", "content": "Who is the %s?"}, \
        {"role": "assistant", "content": "A %<s.\\nMore?"}]}
        """
                            .formatted(PEOPLE.get(random.nextInt(5))))),
            "--set=corpus.documents=true",
            "--epochs=10");
  }

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining());
  }

  private static String story(int seed, int count, String verb, String end) {
    SplittableRandom random = new SplittableRandom(seed);
    return lines(
        count,
        any ->
            "The %s %s the %s.%s"
                .formatted(
                    PEOPLE.get(random.nextInt(5)), verb, PEOPLE.get(random.nextInt(5)), end));
  }

  private static Path trained(String name, String model, Path text, String... more) {
    Stream<Object> usual =
        Stream.of(
            "train",
            "--architecture",
            model,
            "--text",
            text,
            "--out",
            home.resolve("runs"),
            "--run-id",
            name,
            "--seed=1",
            "--workers=1",
            "--recipe=bounded",
            "--parameters=15k",
            "--set=from-scratch.epochs=4",
            "--set=from-scratch.batch-size=8",
            "--set=from-scratch.adamw.learning-rate=0.02");
    nas(Stream.concat(usual, Stream.of(more)).toArray());
    return home.resolve("runs").resolve(name);
  }

  private static SmallSearch.Ended tried(Object... arguments) {
    return SmallSearch.plain(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
  }

  private static SmallSearch.Ended nas(Object... arguments) {
    SmallSearch.Ended ended = tried(arguments);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended;
  }

  private static String written(Path model, Object... options) {
    return nas(Stream.concat(Stream.of("generate", model, "--seed=1"), Stream.of(options))
            .toArray())
        .out();
  }

  private static double bits(Path model, Path text) throws IOException {
    return JSON.readTree(nas("score", "--json", model, text).out()).get("bits_per_byte").asDouble();
  }

  @Test
  void a_model_that_copies_writes_whole_lines_only_after_training_without_its_window()
      throws IOException {
    Path log =
        Files.writeString(
            home.resolve("log.txt"),
            lines(
                2000,
                line -> {
                  SplittableRandom session = new SplittableRandom(line / 12);
                  return "%d [%s] user=%d opened file %d\n"
                      .formatted(
                          session.nextInt(100, 1000),
                          PEOPLE.get(session.nextInt(5)),
                          session.nextInt(100, 1000),
                          line * line % 7);
                }));
    List<Long> whole =
        Stream.of("0.25", "0")
            .map(
                share ->
                    trained(
                        "log-" + share,
                        "lstm + copying 400",
                        log,
                        "--set=from-scratch.window-dropout=" + share))
            .map(
                model ->
                    written(model, "--tokens=3000")
                        .lines()
                        .filter(line -> line.matches("\\d+ \\[[a-z]+] user=\\d+ opened file \\d"))
                        .count())
            .toList();

    assertThat(whole.get(0)).isGreaterThan(150).isGreaterThan(3 * whole.get(1) / 2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "The",
        "The ",
        "The k",
        "The king met the mil",
        "T",
        "The king met the queen.\nThe "
      })
  void a_prompt_may_end_anywhere(String prompt) {
    assertThat(written(book, "--prompt", prompt, "-n", 20, "--top-p=0.95").lines())
        .hasSize(20 * (int) prompt.lines().count())
        .allMatch(line -> line.matches("The %s met the %<s\\.".formatted(PERSON)));
  }

  @Test
  void prompts_and_stop_texts_get_the_line_ends_of_the_training_text() {
    assertThat(
            written(
                book,
                "--prompt=The king met the queen.\nThe",
                "--tokens=50",
                "--stop=.\nThe",
                "--top-p=0.95"))
        .matches("The king met the queen\\.\r\nThe %s met the %<s\n".formatted(PERSON));
  }

  @Test
  void scoring_other_line_ends_gives_a_warning(@TempDir Path folder) throws IOException {
    Path unix = Files.writeString(folder.resolve("unix.txt"), story(9, 20, "met", "\n"));
    Path windows = Files.writeString(folder.resolve("windows.txt"), story(9, 20, "met", "\r\n"));

    assertThat(nas("score", book, unix).err())
        .contains("unix.txt has the line ends LF", "on CR LF");
    assertThat(nas("score", book, windows).err()).isEmpty();
  }

  @Test
  void a_model_brings_its_temperature_and_an_earlier_one_has_1(@TempDir Path folder)
      throws IOException {
    Path copy = SmallRuns.copy(book.resolve("best"), folder.resolve("copy"));
    assertThat(copy.resolve("sampling.json")).hasContent("{\"temperature\":0.8}");

    Files.writeString(copy.resolve("sampling.json"), "{\"temperature\": 3}");
    String hot = written(copy, "--tokens=99");
    Files.delete(copy.resolve("sampling.json"));

    assertThat(hot).isEqualTo(written(book, "--tokens=99", "--temperature=3"));
    assertThat(written(copy, "--tokens=99"))
        .isEqualTo(written(book, "--tokens=99", "--temperature=1"))
        .isNotEqualTo(hot);
  }

  @Test
  void documents_are_whole() throws IOException {
    for (String line : written(chat, "--documents=3", "--json", "--top-p=0.9").split("\n")) {
      JsonNode document = JSON.readTree(line);
      assertThat(document.get("text").asText())
          .matches("User: Who is the %s\\?\nAssistant: A %<s\\.\nMore\\?\n".formatted(PERSON));
      assertThat(document.get("complete").asBoolean()).isTrue();
    }
    assertThat(nas("generate", chat, "--documents=1", "--max-length=3").err())
        .contains("cut off after 3 tokens");
  }

  @Test
  void a_message_gets_its_answer() {
    assertThat(written(chat, "--message=Who is the miller?", "--temperature=0"))
        .isEqualTo("A miller.\nMore?\n")
        .isEqualTo(written(chat, "--message= Who is the miller? \n", "--temperature=0"));
    assertThat(
            written(
                chat,
                "--tokens=500",
                "--stop=<|endoftext|>",
                "--prompt=User: Who is",
                "--temperature=0"))
        .endsWith("More?\n")
        .hasLineCount(3);
  }

  @Test
  void what_a_model_cannot_write_is_rejected() {
    assertThat(
            List.of(
                tried("generate", book, "--documents=1"),
                tried("generate", book, "--message=a"),
                tried("generate", chat, "--message=a", "--tokens=9"),
                tried("generate", chat, "--stop=")))
        .allMatch(ended -> ended.code() == ExitCode.USAGE.code() && ended.out().isEmpty());
  }

  @Test
  void a_repetitive_text_and_a_short_training_are_doubted() {
    assertThat(nas("show", chat).out())
        .contains("Of the test split, 100.0 % repeats")
        .doesNotContain("hardly trained");
    assertThat(
            nas(
                    "show",
                    trained(
                        "short",
                        "lstm",
                        home.resolve("chat.jsonl"),
                        "--epochs=1",
                        "--set=from-scratch.batch-size=16"))
                .out())
        .contains("hardly trained");
  }

  @Test
  void another_text_goes_on_from_the_weights_in_a_folder_of_its_own(@TempDir Path folder)
      throws IOException {
    Path sequel = Files.writeString(folder.resolve("sequel.txt"), story(7, 150, "greeted", "\r\n"));
    Path first = Files.writeString(folder.resolve("first.txt"), story(8, 50, "met", "\r\n"));
    byte[] weights = Files.readAllBytes(book.resolve("best/weights.npz"));
    Path two = book.resolveSibling("two");

    nas("train", book, "--text", sequel, "--run-id=two", "--epochs=1");
    assertThat(bits(two, first)).as("it has not forgotten the first text yet").isLessThan(1);
    Files.move(sequel, folder.resolve("moved.txt"));
    assertThat(
            nas(
                    "train",
                    two,
                    "--text",
                    folder.resolve("moved.txt"),
                    "--epochs=20",
                    "--run-id=three")
                .err())
        .doesNotContain("The first model");

    assertThat(written(two.resolveSibling("three"), "--prompt=The king", "--temperature=0"))
        .startsWith("The king greeted the");
    assertThat(book.resolve("best/weights.npz")).hasBinaryContent(weights);
  }

  @Test
  void a_short_text_gets_a_smaller_minibatch_than_that_of_a_gpu(@TempDir Path folder)
      throws Exception {
    Path text = Files.writeString(folder.resolve("long.txt"), story(7, 3000, "saw", "\n"));
    Path sequel = Files.writeString(folder.resolve("sequel.txt"), story(8, 1000, "saw", "\n"));
    nas(
        "train",
        "--architecture=lstm",
        "--text",
        text,
        "--out",
        folder,
        "--run-id=wide",
        "--epochs=1",
        "--recipe=one-stage",
        "--set=search.assumed-device=gpu",
        "--set=from-scratch.hidden-size=16",
        "--set=from-scratch.batch-size=128");

    nas("train", folder.resolve("wide"), "--text", sequel, "--run-id=narrow", "--epochs=1");

    assertThat(GivenRun.settings(folder.resolve("narrow")).training().sizes().batch())
        .isEqualTo(32);
  }

  @Test
  void a_time_ends_the_training(@TempDir Path folder) throws IOException {
    Path sequel = Files.writeString(folder.resolve("sequel.txt"), story(7, 300, "saw", "\n"));

    nas(
        "train",
        book,
        "--text",
        sequel,
        "--out",
        folder,
        "--run-id=t",
        "--time=2s",
        "--epochs=100000");

    assertThat(tried("train", book, "--text", sequel, "--time=300").err()).contains("needs a unit");
    assertThat(TrainedResult.whole(folder.resolve("t")).orElseThrow().epochs()).isLessThan(100_000);
  }

  @Test
  void a_revision_of_the_first_text_is_doubted_if_its_repeats_stay(@TempDir Path folder)
      throws IOException {
    Path revised =
        Files.writeString(
            folder.resolve("revised.txt"), "Revised\r\n" + story(1, 700, "met", "\r\n"));

    assertThat(
            nas(
                    "train",
                    book,
                    "--text",
                    revised,
                    "--out",
                    folder,
                    "--time=1m",
                    "--epochs=1",
                    "--set=corpus.splits=spread")
                .err())
        .contains("The first model has trained on a part");
  }

  @Test
  void a_model_keeps_its_tokens_and_sizes() {
    Path other = home.resolve("chat.jsonl");

    assertThat(tried("train", book, "--data", other).err()).contains("reads subwords", "--text");
    assertThat(tried("train", book, "--text", other, "--parameters=30k").err())
        .contains("other sizes");
    assertThat(tried("train", book, "--text", other, "--set=corpus.vocabulary.max-size=260").err())
        .contains("keeps its vocabulary");
  }

  @Test
  void changed_files_are_named_and_going_on_with_them_is_rejected(@TempDir Path folder)
      throws IOException {
    for (int chapter = 1; chapter <= 3; chapter++) {
      Files.writeString(folder.resolve(chapter + ".txt"), story(chapter, 300, "met", "\n"));
    }
    Path training = trained("edited", "lstm", folder, "--epochs=1");
    Path search = home.resolve("runs/searched");
    nas(
        "run",
        "--text",
        folder,
        "--out",
        home.resolve("runs"),
        "--run-id=searched",
        "--parameters=8k",
        "--epochs=1",
        "--workers=1",
        "--set=search.shared-minibatches=1",
        "--set=search.controller-steps=1",
        "--set=search.final-samples=1",
        "--set=finals.budget=0",
        "--set=evaluation.batch-size=4",
        "--set=evaluation.split-streams=4");
    Files.writeString(folder.resolve("1.txt"), story(5, 300, "met", "\n"));
    Files.move(folder.resolve("3.txt"), folder.resolve("4.txt"));

    assertThat(
            List.of(
                tried("train", training, "--epochs=2"),
                tried("train", search),
                tried("resume", search, "--epochs=2")))
        .allSatisfy(
            ended ->
                assertThat(ended.err())
                    .contains("1 changed (1.txt); 1 new (4.txt); 1 missing (3.txt)."));

    assertThat(tried("train", training, "--text", folder).err())
        .contains("has trained on a part", "corpus.splits=spread");
  }

  @Test
  void a_model_that_goes_on_with_both_texts_is_tested_only_on_lines_that_it_has_not_seen(
      @TempDir Path folder) throws Exception {
    Path both = Files.createDirectory(folder.resolve("both"));
    Path old =
        Files.writeString(
            both.resolve("1.txt"), lines(600, "The old page has the line %d.\n"::formatted));
    Files.writeString(
        both.resolve("2.txt"), lines(600, "The new page has the line %d.\n"::formatted));
    Path first = trained("older", "lstm", old, "--epochs=1");

    nas("train", first, "--text", both, "--out", folder, "--run-id=next", "--epochs=1");
    nas("train", folder.resolve("next"), "--epochs=2");

    nas("corpus", "--config", first.resolve("config.conf"), "--out", folder.resolve("a"));
    Corpus next = GivenRun.settings(folder.resolve("next")).corpus().load();
    for (Split split : List.of(Split.VALID, Split.TEST)) {
      assertThat(new TextDecoder(next.lexicon()).text(next.tokens(split)).lines())
          .isNotEmpty()
          .doesNotContainAnyElementsOf(Files.readAllLines(folder.resolve("a/train.txt")));
    }
  }

  @Test
  void a_model_goes_on_with_another_text_without_its_lookup_unless_asked(@TempDir Path folder)
      throws IOException {
    Path first = trained("looking", "lstm + lookup 64", home.resolve("chapters"), "--epochs=1");
    Path secret = Files.writeString(folder.resolve("secret.txt"), story(7, 500, "saw", "\n"));
    String off = "--set=search-space.lookup=false";

    nas("train", first, "--text", secret, "--out", folder, "--run-id=private", "--epochs=1");
    nas(
        "train",
        "--architecture",
        first,
        "--text",
        secret,
        "--out",
        folder,
        "--run-id=anew",
        "--epochs=1",
        "--set=from-scratch.batch-size=8");
    String open =
        nas(
                "train",
                first,
                "--text",
                secret,
                "--out",
                folder,
                "--run-id=open",
                "--epochs=1",
                "--lookup")
            .out();

    for (String run : List.of("private", "anew")) {
      assertThat(folder.resolve(run + "/best/model.safetensors"))
          .content(StandardCharsets.ISO_8859_1)
          .contains("w_recurrent")
          .doesNotContain("lookup");
    }
    assertThat(folder.resolve("open/best/model.safetensors"))
        .content(StandardCharsets.ISO_8859_1)
        .contains("lookup_text");
    assertThat(open).contains("The model contains its training text");
    assertThat(tried("train", book, "--text", secret, "--lookup").err()).contains("has none");
    nas("train", folder.resolve("private"), "--epochs=2");

    for (List<Object> model :
        List.<List<Object>>of(
            List.of(first, "--parameters=30k", off),
            List.of("--architecture=lstm + lookup 64", "--text", secret, "--out", folder, off))) {
      SmallSearch.Ended ended = tried(Stream.concat(Stream.of("train"), model.stream()).toArray());

      assertThat(ended.code()).as(ended.err()).isEqualTo(ExitCode.CONFIGURATION.code());
      assertThat(ended.err()).contains("turns the lookup off", "--architecture 'lstm'");
    }
  }
}
