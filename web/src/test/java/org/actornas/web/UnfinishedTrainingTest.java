package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.search.config.Runs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A search has ended while its winner trained. */
class UnfinishedTrainingTest {
  @TempDir private Path folder;
  private Path run;

  @BeforeEach
  void write() throws IOException {
    run =
        WrittenRuns.ofCells(
            folder.resolve("a"),
            List.of(
                "derivation 1 40", "finals 1 30,\"stopped\":true", "finals 1 31,\"stopped\":true"));
    Files.write(
        run.resolve("training.jsonl"),
        IntStream.rangeClosed(1, 1000)
            .mapToObj(
                i -> JsonText.write(new TrainingPoint("0", i, 2000, i, 0.1, 9, Double.NaN, 12)))
            .toList());
  }

  @Test
  void the_latest_test_of_the_leading_model_is_the_result() throws Exception {
    RunDetails details = RunDetails.of(Runs.at(run));

    assertThat(RunSummary.of(Runs.at(run)).bestValue()).isEqualTo(31);
    assertThat(details.best()).extracting("line", "measuredOn").containsExactly(3, "interim");
    assertThat(details.notes().toString())
        .contains("unfinished", "nas generate", "nas resume")
        .doesNotContain("nas train", "contains its training text");
  }

  @Test
  void a_model_with_a_lookup_is_said_to_contain_its_text() throws Exception {
    Files.writeString(
        run.resolve("config.conf"),
        "nas { run.recipe = one-stage, finals.yardstick = none, search-space { nodes = 2, parts = true, lookup = true } }");
    Path history = run.resolve("history.jsonl");
    Files.writeString(
        history, Files.readString(history).replace("[0,0,1]", "[1,3,2,0,null,null,null]"));

    assertThat(RunDetails.of(Runs.at(run)).notes().toString())
        .contains("unfinished", "contains its training text");
  }

  @Test
  void a_long_curve_is_thinned_to_means() throws IOException {
    assertThat(TimelineView.of(Runs.at(run)).losses().get(0).points())
        .hasSize(334)
        .startsWith(List.of(3.0, 2.0))
        .endsWith(List.of(1000.0, 1000.0));
  }

  @Tag("integration")
  @Test
  @EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
  void the_overview_begins_with_the_training() throws Exception {
    try (WebServer server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test");
        Browser browser = Browser.open()) {
      browser.show(server, "#/run/a/overview");
      browser.awaitTexts(".panels > figure h2", "Training loss");
      browser.awaitTexts(".key-numbers dt + dd", "31.00", "1,000", "1,000 of 2,000", "1s");
      assertThat(browser.find(".progress").getText()).contains("nas resume");
      assertThat(browser.console()).isEmpty();
    }
  }

  @Tag("integration")
  @Test
  @EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
  void the_overview_shows_the_model_in_training_although_another_candidate_was_better()
      throws Exception {
    Path early =
        WrittenRuns.ofCells(folder.resolve("b"), List.of("derivation 1 40", "derivation 1 39"));
    Path history = early.resolve("history.jsonl");
    Files.writeString(
        history, Files.readString(history).replaceFirst("\"step\": ?0", "\"step\":7"));
    Files.writeString(
        early.resolve("config.conf"), "\nnas.finals.candidates = 1\n", StandardOpenOption.APPEND);
    Files.writeString(
        early.resolve("training.jsonl"),
        JsonText.write(new TrainingPoint("7", 9, 2000, 3, 0.1, 9, Double.NaN, 12)) + "\n");
    try (WebServer server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test");
        Browser browser = Browser.open()) {
      browser.show(server, "#/run/b/overview");

      browser.awaitTexts(".best h2", "Chosen model");
      assertThat(browser.find(".best a").getDomAttribute("href")).endsWith("line=1");
    }
  }
}
