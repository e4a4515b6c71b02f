package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the server on a folder with two finished searches. The newer one is a cell search. */
class RunPagesTest {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final int ROWS = 2 * 4 + SmallRuns.CANDIDATES;

  @TempDir private static Path folder;
  private static WebServer server;

  @BeforeAll
  static void search() throws Exception {
    SmallRuns.runByProgram(folder);
    SmallRuns.run(folder, "enas");
    server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "1.0");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return CLIENT.send(WebClient.request(server, path), BodyHandlers.ofString());
  }

  private static JsonNode json(String path) throws IOException, InterruptedException {
    HttpResponse<String> answer = get(path);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    ApiDescription.read().require(path.replaceFirst("\\?.*", ""), 200, answer.body());
    return JsonMapper.builder().build().readTree(answer.body());
  }

  private static String message(String path, int status) throws IOException, InterruptedException {
    HttpResponse<String> answer = get(path);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    return JsonMapper.builder().build().readTree(answer.body()).path("message").asText();
  }

  private static List<Double> numbers(JsonNode rows, String key) {
    return StreamSupport.stream(rows.spliterator(), false)
        .map(row -> row.path(key).asDouble())
        .toList();
  }

  @Test
  void the_list_has_the_numbers_of_each_search() throws Exception {
    JsonNode search = json("/api/runs").path("runs").path(0);

    assertThat(search.path("run").asText()).isEqualTo("run-enas");
    assertThat(search.path("state").asText()).isEqualTo("finished");
    assertThat(search.path("epochs").asInt()).isEqualTo(2);
    assertThat(search.path("curve")).hasSize(2);
    assertThat(search.path("remaining_seconds").isNull()).isTrue();
  }

  @Test
  void the_list_can_be_limited_to_some_runs_and_agrees_with_their_overviews() throws Exception {
    for (String name : List.of("run-enas", "run-program")) {
      JsonNode listed = json("/api/runs?run=gone&run=" + name).path("runs");
      JsonNode overview = json("/api/run?run=" + name);

      assertThat(listed).hasSize(1);
      assertThat(listed.path(0).properties())
          .allSatisfy(key -> assertThat(key.getValue()).isEqualTo(overview.path(key.getKey())));
    }
  }

  @Test
  void the_overview_has_curves_best_cell_and_verdict() throws Exception {
    JsonNode search = json("/api/run?run=run-enas");

    assertThat(search.path("columns").path("mean_perplexity"))
        .isEqualTo(json("/api/runs").path("runs").path(0).path("curve"));
    assertThat(search.path("fraction").asDouble()).isEqualTo(1);
    assertThat(search.path("unigram_perplexity").asDouble()).isGreaterThan(1);
    assertThat(search.path("best").path("measured_on").asText()).isEqualTo("whole-split");
    assertThat(search.path("notes")).isNotEmpty();
  }

  @Test
  void cells_are_selected_sorted_and_cut_on_the_server() throws Exception {
    JsonNode all = json("/api/cells?run=run-enas&sort=perplexity&order=desc");
    JsonNode candidates =
        json("/api/cells?run=run-enas&stage=derivation&sort=perplexity&offset=1&limit=2");

    assertThat(all.path("total").asInt()).isEqualTo(ROWS);
    assertThat(numbers(all.path("cells"), "perplexity"))
        .hasSize(ROWS)
        .isSortedAccordingTo((left, right) -> Double.compare(right, left));
    assertThat(candidates.path("total").asInt()).isEqualTo(SmallRuns.CANDIDATES);
    assertThat(candidates.path("recorded").asInt()).isEqualTo(ROWS);
    assertThat(candidates.path("cells")).hasSize(2);
  }

  @Test
  void a_cell_is_shown_with_all_its_evaluations_and_can_be_exported() throws Exception {
    String cell =
        json("/api/run?run=run-enas").path("best").path("text").asText().replace(' ', ',');

    JsonNode shown = json("/api/cell?run=run-enas&decisions=" + cell);
    assertThat(shown.path("measurements")).isNotEmpty();
    assertThat(shown.path("names").path(1).asText()).isEqualTo("prev_1");

    assertThat(get("/api/drawing?run=run-enas&decisions=" + cell).body()).startsWith("<svg");
    assertThat(get("/api/export?run=run-enas&form=ints&decisions=" + cell).body().strip())
        .isEqualTo(cell.replace(',', ' '));
  }

  @Test
  void the_controller_and_the_choices_are_measured() throws Exception {
    JsonNode epochs = json("/api/controller?run=run-enas").path("epochs");

    assertThat(epochs).hasSize(2);
    assertThat(epochs.path(0).path("cells").asInt()).isEqualTo(4);
    assertThat(epochs.path(0).path("entropies")).hasSize(5);
    assertThat(json("/api/effects?run=run-enas").path("cells").asInt()).isPositive();
    assertThat(json("/api/controller?run=run-program").path("epochs")).hasSize(2);
    assertThat(json("/api/memory?run=run-enas").path("trained").path("index").asDouble())
        .isPositive();
    assertThat(json("/api/memory?run=run-program").path("trained").path("index").asDouble())
        .isPositive();
    assertThat(json("/api/effects?run=run-program").path("cells").asInt()).isPositive();
  }

  @Test
  void a_run_by_program_has_rewards_and_the_choices_of_its_space() throws Exception {
    JsonNode search = json("/api/run?run=run-program");

    assertThat(search.path("by_program").asBoolean()).isTrue();
    assertThat(search.path("best_reward").asDouble()).isEqualTo(2);
    assertThat(search.path("mean_perplexity").isNull()).isTrue();
    assertThat(search.path("curve")).isEqualTo(search.path("columns").path("mean_reward"));
    assertThat(search.path("best").path("report").path("numbers").path(0).path("name").asText())
        .isEqualTo("cost");
    assertThat(search.path("decisions").findValuesAsText("name"))
        .containsExactly("layers", "activation", "rate");
    assertThat(search.path("numbers").path(0).asText()).isEqualTo("cost");
    assertThat(search.path("facts").path(0).path(1).asText()).startsWith("sh /");
  }

  @Test
  void failed_evaluations_come_last_and_match_no_limit() throws Exception {
    String all = "/api/cells?run=run-program&sort=reward&order=";
    JsonNode failed = json("/api/cells?run=run-program&choice=0:0").path("cells");

    assertThat(failed).isNotEmpty();
    assertThat(failed.path(0).path("reward").isNull()).isTrue();
    for (String order : List.of("asc", "desc")) {
      JsonNode cells = json(all + order).path("cells");
      assertThat(cells.path(0).path("reward").isNull()).isFalse();
      assertThat(cells.path(cells.size() - 1).path("reward").isNull()).isTrue();
    }
    assertThat(json(all + "asc&reward_to=2").path("total").asInt())
        .isEqualTo(json(all + "asc").path("total").asInt() - failed.size());
  }

  @Test
  void a_decision_that_is_not_made_matches_no_choice() throws Exception {
    assertThat(json("/api/cells?run=run-program&choice=0:0&choice=1:0").path("total").asInt())
        .isZero();
  }

  @Test
  void an_architecture_without_nodes_is_shown_but_not_exported() throws Exception {
    String best = json("/api/run?run=run-program").path("best").path("text").asText();
    String decisions = best.replace(' ', ',');

    JsonNode shown = json("/api/cell?run=run-program&decisions=" + decisions);
    assertThat(shown.path("measurements")).isNotEmpty();
    assertThat(shown.has("nodes")).isFalse();
    assertThat(message("/api/cell?run=run-program&decisions=9,0,0", 400))
        .contains("expected the numbers of the choices of all 3 decisions");
    assertThat(message("/api/export?run=run-program&form=json&decisions=" + decisions, 422))
        .contains("no drawings and no other forms");
  }

  @Test
  void the_log_can_be_filtered() throws Exception {
    JsonNode lines = json("/api/log?run=run-enas&event=epoch-finished").path("lines");

    assertThat(numbers(lines, "epoch")).containsExactly(1.0, 2.0);
    String after = "&after=" + lines.get(0).path("time").asText();
    assertThat(json("/api/log?run=run-enas&event=epoch-finished" + after).path("lines")).hasSize(1);
    assertThat(json("/api/log?run=run-enas&limit=1").path("lines")).hasSize(1);
  }

  @Test
  void a_report_is_written_on_demand() throws Exception {
    assertThat(get("/api/report?run=run-enas").body()).contains("Report on run run-enas");
  }

  @Test
  void every_request_of_the_description_is_answered_as_described() throws Exception {
    ApiDescription description = ApiDescription.read();
    for (String path : description.paths()) {
      // skips /api/changes, because its response is an endless stream
      if (path.startsWith("/api/") && !path.equals("/api/changes")) {
        HttpResponse<String> answer =
            get(path + "?run=run-enas&decisions=0,0,1,0,1&form=json&trial=0");
        description.require(path, answer.statusCode(), answer.body());
        boolean needsProgram = path.equals("/api/trial") || path.equals("/api/front");
        assertThat(answer.statusCode()).as(path).isEqualTo(needsProgram ? 404 : 200);
      }
    }
  }

  @Test
  void only_the_files_of_the_page_are_served_without_the_token() throws Exception {
    String query = "?run=run-enas&token=" + server.token().text();
    for (String path : ApiDescription.read().paths()) {
      assertThat(status(anonymous(path + query))).as(path).isEqualTo(401);
    }
    assertThat(status(anonymous("/"))).isEqualTo(200);
    assertThat(status(anonymous("/assets/app.js"))).isEqualTo(200);
  }

  @Test
  void only_the_exact_token_is_accepted_in_a_header_or_a_form() throws Exception {
    String right = server.token().text();
    for (String token : List.of(right, "", right.substring(1), right + "0")) {
      int expected = token.equals(right) ? 200 : 401;
      HttpRequest.Builder form =
          anonymous("/api/runs")
              .header("Content-Type", "application/x-www-form-urlencoded")
              .POST(HttpRequest.BodyPublishers.ofString("token=" + token));

      assertThat(status(form)).isEqualTo(expected);
      assertThat(status(anonymous("/api/runs").header("Authorization", "Bearer " + token)))
          .isEqualTo(expected);
    }
  }

  private static HttpRequest.Builder anonymous(String path) {
    return HttpRequest.newBuilder(URI.create(server.address() + path));
  }

  private static int status(HttpRequest.Builder request) throws IOException, InterruptedException {
    return CLIENT.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  @Test
  void wrong_requests_are_answered_in_words() throws Exception {
    assertThat(message("/api/run?run=../run-enas", 404)).contains("has no run '../run-enas'");
    assertThat(message("/api/run", 400)).isEqualTo("run is missing");
    assertThat(message("/api/cells?run=run-enas&sort=age", 400))
        .contains("expected line or one of");
    assertThat(message("/api/cells?run=run-enas&epoch_from=x", 400))
        .isEqualTo("epoch_from is 'x'; expected a whole number");
    assertThat(message("/api/report?run=run-enas&run=run-enas", 422)).contains("is given twice");
    assertThat(get("/assets/RunPages.class").statusCode()).isEqualTo(404);
  }

  @Test
  void libraries_of_the_page_come_from_this_server() throws Exception {
    assertThat(get("/assets/preact.js").body()).contains("export");
    assertThat(get("/assets/echarts.js").headers().firstValue("Content-Type"))
        .hasValue("text/javascript; charset=UTF-8");
  }

  @Test
  void a_browser_learns_which_run_has_changed() throws Exception {
    HttpRequest changes = WebClient.request(server, "/api/changes");
    HttpResponse<Stream<String>> events = CLIENT.send(changes, BodyHandlers.ofLines());
    Path other = Files.createDirectories(folder.resolve("study").resolve("new"));
    Files.writeString(other.resolve("history.jsonl"), "", StandardOpenOption.CREATE);

    assertThat(events.body().filter(line -> line.startsWith("data:[")).findFirst())
        .hasValue("data:[\"study/new\"]");
    assertThat(json("/api/runs").path("runs").findValuesAsText("state")).contains("unreadable");
    Files.delete(other.resolve("history.jsonl"));
  }
}
