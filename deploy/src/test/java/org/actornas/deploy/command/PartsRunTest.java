package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.runs.RunFacts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches with parts, on a text that rewards copying and on one that does not. */
@Tag("integration")
class PartsRunTest {
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private Path home;

  private static SmallSearch.Ended ended(Object... arguments) {
    SmallSearch.Ended ended =
        SmallSearch.plain(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended;
  }

  private static String nas(Object... arguments) {
    return ended(arguments).out().replaceAll("\\s+", " ");
  }

  private String search(String text, String... options) throws IOException {
    List<Object> arguments =
        new ArrayList<>(
            List.of(
                "run",
                "--text",
                Files.writeString(home.resolve("text.txt"), text),
                "--out",
                home,
                "--run-id=run",
                "--recipe=parts",
                "--parameters=8k",
                "--epochs=2",
                "--workers=1",
                "--set=corpus.vocabulary.max-size=256",
                "--set=model.hidden-size=16",
                "--set=from-scratch.hidden-size=0",
                "--set=search.shared-minibatches=10",
                "--set=search.controller-steps=4",
                "--set=search.final-samples=6",
                "--set=finals.candidates=2",
                "--set=finals.minibatches=400",
                "--set=from-scratch.batch-size=8",
                "--set=from-scratch.adamw.learning-rate=0.03"));
    arguments.addAll(List.of(options));
    return nas(arguments.toArray());
  }

  private JsonNode best(String file) throws IOException {
    return JSON.readTree(home.resolve("run/best").resolve(file).toFile());
  }

  @Test
  void a_text_of_repeated_lines_gets_a_model_that_copies_and_everything_follows()
      throws IOException {
    String text =
        new SplittableRandom(1)
            .longs(500)
            .mapToObj(id -> (Long.toHexString(id) + "\n").repeat(4))
            .collect(Collectors.joining());
    Path run = home.resolve("run");

    assertThat(search(text))
        .containsPattern("Chosen for this text: [^.]* that copies from")
        .contains("The chosen model is better than a");

    assertThat(best("architecture.json").get("copying").asInt()).isPositive();
    assertThat(best("result.json").get("test_perplexity").asDouble())
        .isLessThan(best("yardstick/result.json").get("test_perplexity").asDouble() / 2);
    assertThat(run.resolve("best/cell.svg")).content().contains("copying", "memory");
    assertThat(
            nas(
                "generate",
                run,
                "--prompt",
                "0123456789abcdef\n01234",
                "--tokens=8",
                "--temperature=0",
                "--remember=9"))
        .contains("0123456789abc ");
    assertThat(nas("show", run)).contains("Chosen for this text", "batches final ppl");
    nas("report", run, "--permutations=9");
    assertThat(run.resolve("figures/table1.csv"))
        .content()
        .contains("around the cell,performance", ",,-0.064,,+0.004");
    assertThat(ended("train", run, "--epochs=3").err())
        .containsPattern("further training of .*\\+ copying");
  }

  @Test
  void a_text_and_a_time_are_all_that_a_search_needs() throws IOException {
    Path book =
        Files.writeString(
            home.resolve("book.txt"),
            new SplittableRandom(1)
                .ints(6000, 0, 500)
                .mapToObj(id -> "Chapter %d tells of %x.\n".formatted(id, id))
                .collect(Collectors.joining()));
    Path run = home.resolve("run");

    String summary =
        nas("run", "--text", book, "--recipe=parts", "--time=40s", "--out", home, "--run-id=run");

    // How far the models train depends on the machine. The test with fixed steps asks for more.
    assertThat(summary).contains("chosen model", "bits per byte");
    assertThat(
            ConfigFactory.parseFile(run.resolve("plan.conf").toFile()).getList("nas.finals.rounds"))
        .isNotEmpty();
    assertThat(best("result.json").get("valid_perplexity").asDouble())
        .isLessThan(RunFacts.read(run).corpus().orElseThrow().unigramPerplexity());
    assertThat(nas("generate", run, "--prompt=Chapter 1", "--tokens=30")).startsWith("Chapter 1");
  }

  @Test
  void a_study_with_parts_rejects_a_strategy_that_cannot_decide_them() {
    SmallSearch.Ended ended =
        SmallSearch.plain(
            "study",
            "--text=glosses",
            "--recipe=parts",
            "--out=" + home,
            "--strategies=enas,darts");

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("--recipe fixed or bounded");
  }

  @Test
  void the_plain_lstm_is_the_model_of_a_run_whose_finalist_is_worse() throws IOException {
    String text = "It was late, and the King slept.\n".repeat(900);
    Path run = home.resolve("run");

    // Nearly all the time goes to a cell whose output is clipped to almost nothing.
    String summary =
        search(
            text,
            "--set=finals.candidates=1",
            "--set=finals.minibatches=100",
            "--set=start-with=[{cell=\"3 0 3\"}]",
            "--set=from-scratch.max-hidden-norm=0.01");

    assertThat(summary)
        .contains(
            "Chosen for this text: the plain LSTM.",
            "The plain LSTM is better than the best searched model");
    assertThat(summary).doesNotContain("baseline model");
    assertThat(best("architecture.json").get("lstm").asBoolean()).isTrue();
    nas("report", run, "--permutations=9");
    assertThat(run.resolve("report.html"))
        .content()
        .contains("as a rival of the best final candidate");
    assertThat(run.resolve("best/weights.npz"))
        .hasSameBinaryContentAs(run.resolve("best/yardstick/weights.npz"));
    assertThat(ended("train", run, "--epochs=2").err()).contains("further training of lstm");
  }
}
