package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.actornas.search.SmallRuns;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search that trains each cell from scratch. */
@Tag("integration")
class ScratchSearchTest {
  @TempDir private static Path folder;
  private static StartScript nas;
  private static Path run;

  @BeforeAll
  static void search() throws Exception {
    nas = StartScript.in(folder.resolve("distribution"));
    run = folder.resolve("scratch");
    output(ExitCode.OK, arguments("--run-id=scratch"));
  }

  private static List<String> arguments(String... options) throws IOException {
    List<String> all =
        SmallSearch.arguments(
            folder,
            "run",
            "--epochs=1",
            "--strategy=evolution",
            "--set=evaluation.kind=scratch",
            "--set=search.controller-steps=1",
            "--set=from-scratch.epochs=3");
    all.addAll(List.of(options));
    return all;
  }

  private static String output(ExitCode expected, List<String> arguments) throws Exception {
    Path output = Files.createTempFile(folder, "output", ".txt");
    assertThat(nas.start("-XX:TieredStopAtLevel=1", output, arguments).waitFor())
        .as(Files.readString(output))
        .isEqualTo(expected.code());
    return Files.readString(output);
  }

  /** Runs a command that starts no training, and so needs no process of its own. */
  private static String refusal(ExitCode expected, List<String> arguments) {
    System.setProperty("nas.bin", folder.resolve("distribution/bin").toString());
    try {
      SmallSearch.Ended ended = SmallSearch.plain(arguments.toArray(String[]::new));
      assertThat(ended.code()).as(ended.err()).isEqualTo(expected.code());
      return ended.err();
    } finally {
      System.clearProperty("nas.bin");
    }
  }

  /** Copies the run and replaces a string in the copy's configuration. Returns the copy's path. */
  private static String changed(Path parent, String before, String after) throws IOException {
    Path copy = SmallRuns.copy(run, parent.resolve("copy"));
    Path config = copy.resolve("config.conf");
    Files.writeString(config, Files.readString(config).replace(before, after));
    return copy.toString();
  }

  @Test
  void the_reward_is_the_negative_loss_after_the_configured_epochs() throws IOException {
    JsonNode line = new ObjectMapper().readTree(run.resolve("history.jsonl").toFile());

    assertThat(line.at("/numbers/epochs").asInt()).isEqualTo(3);
    assertThat(Math.exp(-line.path("reward").asDouble()))
        .isCloseTo(line.at("/numbers/perplexity").asDouble(), Offset.offset(1e-9));
  }

  @Test
  @Tag("slow")
  void the_time_per_token_can_be_a_constraint() throws Exception {
    output(
        ExitCode.OK,
        arguments("--run-id=timed", "--set=constraints=[{name=microseconds_per_token,max=1e6}]"));

    JsonNode line = new ObjectMapper().readTree(folder.resolve("timed/history.jsonl").toFile());
    assertThat(line.at("/numbers/microseconds_per_token").asDouble()).isPositive();
    assertThat(run.resolve("history.jsonl")).content().doesNotContain("microseconds");
  }

  @Test
  void the_best_cell_can_be_exported_and_reported() {
    assertThat(run.resolve("best/cell.svg")).exists();
    assertThat(SmallSearch.plain("export", run.toString(), "--format=ints").code()).isZero();
    assertThat(SmallSearch.plain("report", run.toString()).out()).contains("has a loss of");
  }

  @Test
  void it_cannot_continue_with_another_text(@TempDir Path other) throws Exception {
    Path text = SmallRuns.corpus(other);
    Files.writeString(text.resolve("train.txt"), "a b\n", StandardOpenOption.APPEND);
    String copy = changed(other, folder.resolve("text").toString(), text.toString());

    assertThat(refusal(ExitCode.UNREADABLE_RUN, List.of("run", "--resume", copy, "--epochs=2")))
        .contains("the text of nas.corpus.path");
  }

  @Test
  void it_is_not_compared_with_a_search_that_trains_longer(@TempDir Path other) throws IOException {
    String copy = changed(other, "epochs = 3", "epochs = 4");

    assertThat(SmallSearch.plain("report", "--out=" + other, run.toString(), copy).err())
        .contains("nas.from-scratch.epochs");
  }

  @Test
  void a_search_that_trains_longer_cannot_learn_from_its_rewards() throws Exception {
    assertThat(
            refusal(
                ExitCode.CONFIGURATION,
                arguments("--warm-start=" + run, "--set=from-scratch.epochs=4")))
        .contains("nas.from-scratch.epochs was 3 in that search, but is 4");
  }

  @Test
  void the_time_budget_must_be_shorter_than_the_timeout() {
    assertThat(
            SmallSearch.plain(
                    "validate",
                    "--set=evaluation.kind=scratch",
                    "--set=from-scratch.time-budget=2h")
                .err())
        .contains("expected less than nas.evaluation.timeout");
  }
}
