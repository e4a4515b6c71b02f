package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.search.TestMachine;
import org.actornas.search.Version;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Reads all views of real searches of a user's supernet. */
@EnabledIf(value = "hasPython", disabledReason = "python3 is not on the PATH")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("integration")
class SupernetResultsTest {
  private static final String OF_CELLS =
      "(?i)perplexit|\\bppl\\b|\\bcells?\\b|token(?!-file|\\d)|nas (train|generate)";
  private static final String WINNER = "has reward 13, size 300, test_reward 12.50.";
  private static final String MARKUP = "x'><i>y";

  /** The value is the width, and 10 more after a training from scratch. The width 0 fails. */
  private static final String PROGRAM =
      """
      import json, os, socket, sys

      channel = socket.socket(socket.AF_UNIX)
      channel.connect(os.environ["NAS_CHANNEL"])
      requests, name = channel.makefile("rb"), sys.argv[1]
      def send(kind, data=b"", **keys):
          channel.sendall(json.dumps({"type": kind, **keys}).encode() + b"\\n" + data)
      print("<b>ready</b>", flush=True)
      send("hello", protocol=1, role="supernet")
      for line in requests:
          asked = json.loads(line)
          kind, answer = asked["type"], {}
          if kind == "block":
              alone = requests.read(asked["bytes"])
              continue
          if kind == "reset":
              alone, answer = bytes(4), {"weights": {"alone": [1]}}
          if kind == "train":
              kinds = {str(step["choices"]) for step in asked["steps"]}
              alone, answer = bytes([0, 0, 0, len(kinds) == 1]), {"loss": 2}
          if kind in ("dump", "train"):
              send("block", alone, name="alone", bytes=4)
          if kind == "evaluate":
              width = asked["choices"]["width"]
              value = width + 10 * alone[3] if width else None
              answer = {"numbers": {name: value, "size": 100 * width}}
          if kind == "export":
              open(asked["folder"] + "/weights.safetensors", "w").close()
              answer = {"numbers": {"test_" + name: 12.5}}
          send("done", **answer)
      """;

  @TempDir private static Path folder;
  private static String summary;
  private static String untrained;
  private static WebServer server;

  static boolean hasPython() {
    return TestMachine.program("python3").isPresent();
  }

  @BeforeAll
  static void search() throws Exception {
    Files.writeString(folder.resolve("net.py"), PROGRAM);
    summary = run("won", "reward", "--set=search.retrained-cells=3");
    untrained = run("untrained", "perplexity", "--set=finals.budget=0");
    server = WebServer.start(folder, "127.0.0.1", 0, List.of(), Version.current());
  }

  @AfterAll
  static void close() {
    server.close();
  }

  private static String run(String id, String objective, String option) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve(id + ".conf"),
            """
            nas {
              search-space.decisions = [{ name = width, choices = [0, 1, 2, 3, 4] }]
              objectives = [{ name = "%1$s", goal = max }, { name = size, goal = min }]
              constraints = [{ name = size, max = 300 }]
              evaluation { kind = supernet, command = [python3, "%2$s", "%1$s"] }
              search { epochs = 2, shared-minibatches = 20, controller-steps = 10, final-samples = 30 }
              workers.count = 1
              run.strategy = enas-memory
              policy { hidden-size = 8, learning-rate = 0.0001 }
            }
            """
                .formatted(objective, folder.resolve("net.py")));
    return nas(
        "run", "--verbose", "--config=" + config, "--out=" + folder, "--run-id=" + id, option);
  }

  /** Returns the output of a command, with single blanks for all white space. */
  private static String nas(String... arguments) {
    SmallSearch.Ended ended = SmallSearch.plain(arguments);
    boolean missesConstraints =
        Stream.of(arguments).anyMatch(word -> word.matches("--run-id=(broken|large)"));
    assertThat(ended.code()).as(ended.err()).isEqualTo(missesConstraints ? 13 : 0);
    return ended.out().replaceAll("\\s+", " ");
  }

  private static String path(String name) {
    return folder.resolve(name).toString();
  }

  @Test
  void the_summary_tells_the_trained_winner_from_the_front_of_the_candidates() {
    assertThat(summary)
        .contains(
            "chosen model 13 trained from scratch best candidate 3 with shared weights", WINNER)
        .contains("reward size width 3 300 3 2 200 2 1 100 1")
        .contains("chosen model 13 300 12.50 28 best/ front 2 12 200 12.50 28 best/front-2/")
        .contains("of the controller's 20 trials failed", "of 30 final candidates")
        .contains(path("won/best/weights.safetensors"), "nas report " + path("won"))
        .doesNotContain("counts once")
        .doesNotContainPattern(OF_CELLS);
    assertThat(untrained)
        .contains(
            "with shared weights, the architecture has perplexity 3, size 300. There is no trained model.")
        .doesNotContain("chosen model", "baseline", "safetensors");
  }

  @Test
  void the_json_has_the_winner_and_any_name_stays_text_in_the_report() throws IOException {
    String lines = run("json", MARKUP, "--json");
    JsonNode json =
        new ObjectMapper().readTree(lines.substring(lines.indexOf("{\"type\":\"summary\"")));

    assertThat(json.path("best_stage").asText()).isEqualTo("finals");
    assertThat(json.path("best_numbers").path("test_" + MARKUP).asDouble()).isEqualTo(12.5);
    assertThat(json.at("/candidates/0").path(MARKUP).asDouble()).isEqualTo(3);
    assertThat(json.at("/finals/minibatches").asLong()).isPositive();
    assertThat(json.at("/files/weights").asText()).endsWith("weights.safetensors");
    assertThat(json.path("front")).hasSize(3);

    nas("report", path("json"), "--permutations=9");
    assertThat(Files.readString(folder.resolve("json/report.html")).indexOf(MARKUP)).isNegative();
  }

  @Test
  void a_winner_that_breaks_a_constraint_after_its_training_is_doubted() throws IOException {
    assertThat(run("broken", "loss", "--set=constraints=[{name=loss,max=5}]"))
        .contains("The chosen model met loss <= 5 with shared weights, but misses it");
  }

  @Test
  void without_a_feasible_candidate_the_summary_says_why_there_is_no_model() throws IOException {
    assertThat(run("large", "loss", "--set=constraints=[{name=size,max=5}]"))
        .contains(
            "closest candidate 1", "no trained model, because no candidate meets the constraints");
  }

  @Test
  void show_and_ls_name_the_weights() {
    assertThat(nas("show", path("won")))
        .contains(
            "with shared weights: epoch",
            "trained from scratch: best reward size width 13 300 3",
            WINNER)
        .doesNotContainPattern(OF_CELLS);
    assertThat(nas("show", path("untrained")))
        .contains("with shared weights: best perplexity", "the search has no finals");
    assertThat(nas("show", path("won"), "--csv"))
        .contains(",finals,", ",failed,", "not a finite number");
    assertThat(nas("ls", folder.toString()))
        .contains("perplexity 3 (shared weights)")
        .containsPattern("reward 13 \\d");
  }

  @Test
  void the_training_loss_is_no_perplexity() throws IOException {
    for (String run : List.of("won", "untrained")) {
      List<String> lines = Files.readAllLines(folder.resolve(run + "/epochs.csv"));
      assertThat(lines.stream().map(line -> line.split(",", -1)[2]))
          .containsExactly("train_loss", "2.0", "2.0");
    }
  }

  @Test
  void fetch_names_the_weights(@TempDir Path out) throws Exception {
    String token = WebClient.tokenOption(server, folder);

    assertThat(nas("fetch", "won", "--core", server.address(), token, "--out=" + out))
        .contains("the trained weights are in " + out.resolve("weights.safetensors"))
        .doesNotContainPattern(OF_CELLS);
  }

  @Test
  void the_report_has_the_winner_the_figures_of_the_paper_and_tau() throws IOException {
    assertThat(nas("report", path("won"), "--permutations=9"))
        .contains(WINNER, "training from scratch is 1.00 (3 architectures");

    assertThat(
            Files.readString(folder.resolve("won/report.html"))
                .replaceAll("(?s)<(script|style|pre).*?</\\1>|<[^>]*>", " "))
        .contains(
            "Figure 1", "Figure 2", "Table 1", "Under the shared weights of its search, it was 3.")
        .doesNotContain("baseline")
        .doesNotContainPattern(OF_CELLS);
    assertThat(folder.resolve("won/figures/ranking.csv")).content().contains("width=3");
    assertThat(folder.resolve("won/figures/summary.csv"))
        .content()
        .contains("12.50")
        .doesNotContain("epoch");
    assertThat(folder.resolve("won/figures/learning-architectures.png")).exists();
  }

  @Test
  @EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
  void the_page_has_the_model_the_front_and_the_output() {
    try (Browser browser = Browser.open()) {
      browser.show(server, "#/run/won/overview");
      browser.awaitTexts("a[href*='state=front']", "3 architectures");
      assertThat(browser.find("main").getText())
          .contains("validation reward", "test reward\n12.5", "Download the model")
          .doesNotContainPattern(OF_CELLS);
      browser.link("output").click();
      browser.awaitTexts(".output pre", "<b>ready</b>");

      browser.show(server, "#/run/untrained/overview?line=1");
      browser.awaitTexts("dialog .figures div:nth-child(2) dd", "shared");
      browser.awaitPart("main", "Training loss");
      assertThat(browser.find("main").getText())
          .contains("best perplexity", "with shared weights", "Download the result")
          .doesNotContain("baseline");

      browser.show(server, "#/compare?run=won&run=untrained");
      browser.awaitTexts(".compared td:last-child", "12.5", "–");
      assertThat(browser.console()).isEmpty();
    }
  }
}
