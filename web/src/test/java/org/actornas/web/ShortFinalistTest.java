package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.Presentation;
import org.actornas.search.config.Runs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The winner of a run has only the first node of its candidate, and an LSTM has beaten it. */
class ShortFinalistTest {
  @TempDir private static Path folder;
  private static Path run;
  private static WebServer server;

  @BeforeAll
  static void open() throws Exception {
    run = WrittenRuns.ofCells(folder.resolve("a"), List.of("derivation 1 40", "finals 1 30"));
    Path history = run.resolve("history.jsonl");
    List<String> lines = Files.readAllLines(history);
    Files.write(history, List.of(lines.get(0), lines.get(1).replace("[0,0,1]", "[0]")));
    Files.writeString(
        Files.createDirectory(run.resolve("best")).resolve("finals.json"),
        """
        {"finalists":1,"minibatches":9,"winner":{"test_perplexity":30},"yardstick":{"test_perplexity":29},
         "models":[{"architecture":"0","yardstick":false,"minibatches":9,"numbers":
           {"hidden_size":34,"parameters":7822,"scoring_microseconds":4,"early_perplexity":50}},
          {"architecture":"","yardstick":true,"minibatches":0,"numbers":{"early_perplexity":null}}]}""");
    server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test");
  }

  @AfterAll
  static void close() {
    server.close();
  }

  private static String get(String path) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> answer =
          client.send(WebClient.request(server, "/" + path), HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      return answer.body();
    }
  }

  @Test
  void the_winner_is_drawn_and_described() throws Exception {
    assertThat(get("api/drawing?run=a&decisions=0")).contains("<svg");
    assertThat(new JsonMapper().readTree(get("api/cell?run=a&decisions=0")).path("names"))
        .hasSize(1);
  }

  @Test
  void a_short_cell_that_was_no_finalist_is_rejected() {
    assertThatThrownBy(() -> get("api/cell?run=a&decisions=1"))
        .hasMessageContaining("but was: 400");
  }

  @Test
  void a_filter_on_a_later_decision_leaves_the_winner_out() throws Exception {
    assertThat(get("api/cells?run=a&choice=2:1")).contains("derivation").doesNotContain("finals");
  }

  @Test
  void the_effects_do_not_count_the_winner_as_another_cell() throws Exception {
    assertThat(EffectsView.of(Runs.at(run).read(), Objective.PERPLEXITY).cells()).isOne();
  }

  @Test
  void the_lstm_is_suggested_only_if_its_folder_exists() throws Exception {
    Presentation presentation = Runs.at(run).read().presentation();
    assertThat(presentation.nextCommands(run)).doesNotContainKey("let the LSTM write");

    Path lstm = Files.createDirectory(run.resolve("best/yardstick"));
    assertThat(presentation.nextCommands(run))
        .containsEntry("let the LSTM write", List.of("generate", lstm.toString()));
  }

  @Tag("integration")
  @Test
  @EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
  void the_overview_has_the_table_and_both_charts() {
    try (Browser browser = Browser.open()) {
      browser.show(server, "#/run/a/overview");
      browser.awaitTexts(".finals tbody th", "1 node*", "LSTM");
      browser.awaitTexts(
          ".finals figure h2",
          "Perplexity against parameters",
          "Perplexity against time per token");
      assertThat(browser.console()).isEmpty();
    }
  }
}
