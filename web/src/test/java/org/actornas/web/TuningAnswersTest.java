package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Trial;
import org.actornas.search.config.Runs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the answers about a {@link TunedRun}. */
class TuningAnswersTest {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir private static Path folder;
  private static WebServer server;

  @BeforeAll
  static void serve() throws Exception {
    TunedRun.withGoals(folder.resolve("goals"), 1e-4);
    TunedRun.withLosses(folder.resolve("losses"));
    server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String get(String request, int status) throws Exception {
    HttpRequest asked = WebClient.request(server, "/api/" + request);
    HttpResponse<String> answer = CLIENT.send(asked, HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    ApiDescription.read().require(asked.uri().getPath(), status, answer.body());
    return answer.body();
  }

  private static JsonNode json(String request) throws Exception {
    return new JsonMapper().readTree(get(request, 200));
  }

  private static String lines(String query) throws Exception {
    return String.join(" ", json("cells?run=goals&" + query).findValuesAsText("line"));
  }

  @Test
  void only_complete_trials_that_meet_the_constraints_lead_or_are_on_the_front() throws Exception {
    JsonNode answer = json("trials?run=goals");

    assertThat(answer.findValuesAsText("state"))
        .containsExactly("complete", "infeasible", "stopped", "failed", "complete", "complete");
    assertThat(answer.path("front")).hasToString("[5,1]");
    assertThat(answer.path("best").findValuesAsText("value")).containsExactly("0.6", "0.8");
    assertThat(answer.at("/trials/4/choices")).hasToString("[0.005,2.0]");
    assertThat(answer.at("/trials/4/ended").asLong()).isEqualTo(64_000);
    assertThat(json("trials?run=goals&objective=latency").findValuesAsText("value"))
        .containsExactly("10.0");
  }

  @Test
  void a_bad_repeat_takes_the_lead_from_its_architecture() throws Exception {
    WrittenRuns.byProgram(
        folder.resolve("noisy"), "[{ name = a, choices = [x, y] }]", List.of("0 9", "1 6", "0 1"));

    assertThat(json("trials?run=noisy").findValuesAsText("value")).containsExactly("9.0", "6.0");
  }

  @Test
  void rows_are_sorted_and_filtered_by_values_and_states() throws Exception {
    assertThat(lines("sort=decision:1")).isEqualTo("2 6 3 5 1 4");
    assertThat(lines("sort=number:latency")).isEqualTo("3 1 5 6 2 4");
    assertThat(lines("sort=seconds&order=desc&limit=1")).isEqualTo("6");
    assertThat(lines("range=1e-3:0.02:decision:0&range=:30:number:latency")).isEqualTo("1 5");
    assertThat(lines("choice=0:9")).isEqualTo("4");
    assertThat(lines("state=infeasible")).isEqualTo("2");
    assertThat(lines("state=front")).isEqualTo("1 5");
  }

  @Test
  void a_loss_is_a_loss_but_the_released_keys_keep_the_reward() throws Exception {
    JsonNode run = json("run?run=losses");

    assertThat(run.at("/objectives/0/name").asText()).isEqualTo("loss");
    assertThat(run.at("/objective/name").asText()).isEqualTo("reward");
    assertThat(run.path("best_reward").asInt()).isEqualTo(-1000);
    assertThat(json("trials?run=losses").at("/best/0/value").asInt()).isEqualTo(1000);
    assertThat(json("curves?run=losses").at("/curves/0/points")).hasToString("[[1.0,1000.0]]");
  }

  @Test
  void the_decision_that_sets_the_result_is_the_important_one() throws Exception {
    WrittenRuns.byProgram(
        folder.resolve("grid"),
        "[{ name = a, min = 0, max = 5 }, { name = b, min = 0, max = 5 }]",
        IntStream.range(0, 36).mapToObj(i -> "%d,%d %d".formatted(i / 6, i % 6, i % 6)).toList());

    assertThat(json("importance?run=grid").at("/importance/0/decision").asInt()).isEqualTo(1);
  }

  @Test
  void a_trial_keeps_its_values_when_the_space_is_widened() throws Exception {
    for (double lowest : List.of(1e-4, 1e-6)) {
      TunedRun.withGoals(folder.resolve("widened"), lowest);

      assertThat(json("run?run=widened").at("/texts/0/range/min").asDouble()).isEqualTo(lowest);
      assertThat(json("cell?run=widened&line=4").at("/choices/0").asText()).isEqualTo("0.09");
    }
  }

  @Test
  void only_the_end_of_a_long_output_is_sent() throws Exception {
    Path trial = Files.createDirectories(folder.resolve("losses/evaluations/0"));
    Files.writeString(trial.resolve("stdout.txt"), "x".repeat(OutputView.MOST_BYTES) + "end");

    JsonNode file = json("output?run=losses&line=1").at("/files/0");

    assertThat(file.path("omitted").asInt()).isEqualTo(3);
    assertThat(file.path("text").asText()).hasSize(OutputView.MOST_BYTES).endsWith("end");
  }

  @Test
  void each_repeat_has_its_own_output() throws Exception {
    Path run = TunedRun.withLosses(folder.resolve("repeats"));
    Path history = run.resolve("history.jsonl");
    Files.write(history, Collections.nCopies(2, Files.readAllLines(history).get(0)));
    Files.writeString(
        Files.createDirectories(run.resolve("evaluations/0/1")).resolve("stdout.txt"), "second");

    assertThat(json("output?run=repeats&line=2").findValuesAsText("text"))
        .containsExactly("second");
    assertThat(json("output?run=repeats&line=1").path("files")).isEmpty();
  }

  @Test
  void output_behind_a_link_is_not_read() throws Exception {
    Path trials = TunedRun.withLosses(folder.resolve("links")).resolve("evaluations");
    Path outside = folder.resolve("goals/evaluations/4");
    Files.createSymbolicLink(trials.resolve("0"), outside);
    Files.createSymbolicLink(
        Files.createDirectory(trials.resolve("1")).resolve("stdout.txt"),
        outside.resolve("stdout.txt"));

    assertThat(json("output?run=links&line=1").path("files")).isEmpty();
    assertThat(json("output?run=links&line=2").path("files")).isEmpty();
    assertThat(json("output?run=links&line=5").path("files")).hasSize(2);
  }

  @Test
  void output_on_another_node_is_named_by_its_worker(@TempDir Path run) throws Exception {
    List<Trial> history = Runs.at(TunedRun.withLosses(run)).read().history();
    Files.writeString(RunFile.CLUSTER_SEARCH.in(run), "");

    assertThat(OutputView.of(run, history, 1).message())
        .contains("not on this node", "evaluations/0", "far-1");
  }

  @Test
  void the_facts_have_the_budget() throws Exception {
    assertThat(get("run?run=goals", 200)).contains("[\"budget.time\",\"2h\"]");
  }

  @Test
  void the_facts_about_epochs_are_named() throws Exception {
    assertThat(get("run?run=goals", 200))
        .containsPattern("\\[(\"[a-z ]+ per epoch\"),.*\"epoch_facts\":\\[\\1]");
  }

  @Test
  void the_csv_has_a_row_for_each_trial() throws Exception {
    assertThat(get("csv?run=goals", 200)).hasLineCount(7).contains("latency", "0.005");
  }

  @Test
  void wrong_parameters_are_explained() throws Exception {
    assertThat(get("trials?run=goals&objective=x", 400)).contains("accuracy or latency or loss");
    assertThat(get("output?run=goals&line=7", 404)).contains("no line 7");
    assertThat(get("output?run=goals&line=../1", 400)).contains("a whole number");
    assertThat(get("cells?run=goals&sort=decision:2", 400)).contains("expected 0 to 1");
    assertThat(get("cells?run=goals&range=1", 400)).contains("two bounds");
    assertThat(get("cells?run=goals&state=x", 400)).contains("expected complete");
  }
}
