package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.actornas.runs.json.JsonText;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the downloads and the output of a {@link TunedRun}, whose front is trials 4 and 0. */
class TrialFilesTest {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir private static Path folder;
  private static Path run;
  private static WebServer server;

  @BeforeAll
  static void serve() throws Exception {
    run = TunedRun.withGoals(folder.resolve("goals"), 1e-4);
    TunedRun.withLosses(folder.resolve("losses"));
    for (String file :
        List.of(
            "best/architecture.json",
            "evaluations/4/architecture.json",
            "evaluations/0/deep/model",
            "evaluations/6/0/stdout.txt",
            "evaluations/6/1/stdout.txt",
            "code/train.py",
            "checkpoints/weights")) {
      write(file, file);
    }
    Files.createSymbolicLink(run.resolve("evaluations/0/stdout.txt"), run.resolve("config.conf"));
    Files.createSymbolicLink(run.resolve("evaluations/4/data"), run.resolve("code"));
    Files.createSymbolicLink(run.resolve("evaluations/1"), run.resolve("code"));
    server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static void write(String file, String text) throws IOException {
    Files.createDirectories(run.resolve(file).resolveSibling(""));
    Files.writeString(run.resolve(file), text);
  }

  private static HttpRequest request(String path) {
    return WebClient.request(server, "/api/" + path);
  }

  private static List<String> files(String path) throws Exception {
    List<String> names = new ArrayList<>();
    try (ZipInputStream zip =
        new ZipInputStream(
            CLIENT.send(request(path), HttpResponse.BodyHandlers.ofInputStream()).body())) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        names.add(entry.getName());
      }
    }
    return names.stream().filter(name -> !name.endsWith("/")).toList();
  }

  private static String text(String path, int status) throws Exception {
    HttpResponse<String> answer = CLIENT.send(request(path), HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).isEqualTo(status);
    ApiDescription.read().require(answer.uri().getPath(), status, answer.body());
    return answer.body();
  }

  private static List<TrialOutput.Excerpt> printed(String query) throws Exception {
    return JsonText.read(text("printed?run=goals&" + query, 200), TrialOutput.class).files();
  }

  @Tag("integration")
  @Test
  void a_stopped_search_has_its_unfinished_model_on_request() throws Exception {
    SmallRuns.stoppedInFinals(folder);

    assertThat(files("best?run=stopped")).doesNotContain("best/model.py");
    assertThat(files("best?run=stopped&unfinished=stopped"))
        .contains("best/model.py", "best/unfinished.json", "best/cell.svg");
    assertThat(files("best?run=goals&unfinished=stopped")).isEqualTo(files("best?run=goals"));
  }

  @Test
  void the_files_of_the_best_trial_have_a_folder_of_their_own() throws Exception {
    assertThat(files("best?run=goals"))
        .containsOnly(
            "best/architecture.json",
            "best/trial/architecture.json",
            "best/trial/stdout.txt",
            "best/trial/stderr.txt");
  }

  @Test
  void the_front_has_a_folder_for_each_of_its_trials() throws Exception {
    assertThat(files("front?run=goals"))
        .contains("front/0/deep/model", "front/4/stdout.txt")
        .hasSize(4);
    assertThat(text("front?run=losses", 404)).contains("only one objective");
  }

  @Test
  void links_are_not_followed() throws Exception {
    assertThat(files("trial?run=goals&trial=0")).containsOnly("trial-0/deep/model");
    assertThat(printed("trial=0")).isEmpty();
    assertThat(text("trial?run=goals&trial=1", 404)).contains("no files of trial 1", "far-1");
  }

  @Test
  void a_running_trial_has_the_output_of_each_repeat() throws Exception {
    assertThat(printed("trial=6"))
        .map(TrialOutput.Excerpt::path)
        .containsExactly("0/stdout.txt", "1/stdout.txt");
  }

  @Test
  void wrong_requests_are_answered_in_words() throws Exception {
    assertThat(text("trial?run=goals&trial=9", 404)).contains("no trial 9", "0 to 5");
    assertThat(text("trial?run=goals&trial=..", 400)).contains("a whole number");
    assertThat(text("printed?run=goals&trial=4&from=-1:stdout.txt", 400))
        .contains("a byte and a file");
  }

  @Test
  void the_record_has_no_code_and_no_weights() throws Exception {
    assertThat(files("record?run=goals"))
        .containsOnly(
            "record/config.conf",
            "record/epochs.csv",
            "record/history.jsonl",
            "record/best/architecture.json");
  }

  @Test
  void damaged_finals_do_not_keep_the_policy_out_of_the_record() throws Exception {
    Path other = TunedRun.withLosses(folder.resolve("damaged"));
    String hash = "a".repeat(64);
    Files.createDirectories(other.resolve("best"));
    Files.createDirectories(other.resolve("checkpoints"));
    Files.writeString(other.resolve("best/finals.json"), "{");
    Files.writeString(other.resolve("checkpoints/" + hash + ".bin"), "");
    Files.writeString(
        other.resolve("checkpoints/policy.json"),
        "{\"version\": 1, \"policy_version\": 1, \"variables\": \"%s\"}".formatted(hash));

    assertThat(files("record?run=damaged")).anyMatch(name -> name.contains(hash));
  }

  @Test
  void long_output_comes_in_parts_that_split_no_character() throws Exception {
    write("evaluations/2/stdout.txt", "x".repeat(TrialOutput.MOST_BYTES - 1) + "é!");

    TrialOutput.Excerpt first = printed("trial=2").get(0);
    String next = "trial=2&from=" + first.next() + ":stdout.txt";

    assertThat(first.more()).isTrue();
    assertThat(printed(next).get(0).text()).isEqualTo("é!");
    write("evaluations/2/stdout.txt", "another attempt");
    assertThat(printed(next).get(0).text()).isEqualTo("another attempt");
  }

  @Test
  void the_output_of_an_attempt_on_another_node_comes_first() throws Exception {
    write("evaluations/failed/77/stderr.txt", "no data");
    write("evaluations/77/stdout.txt", "loss=1");
    assertThat(printed("trial=77"))
        .extracting(TrialOutput.Excerpt::text)
        .containsExactly("no data", "loss=1");
  }
}
