package org.actornas.deploy.toy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.search.config.ProblemKind;
import org.actornas.web.Browser;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A whole search of {@link CurveFitting}, which nas finds on its class path. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("integration")
class ForeignProblemTest {
  private static final int EPOCHS = 12;
  private static final String FOREIGN_WORDS = "(?i)perplexit|\\bppl\\b|\\bcells?\\b|\\bprogram\\b";

  @TempDir private static Path folder;
  private static String summary;

  @BeforeAll
  static void run_one_search_in_peace_and_kill_another() throws Exception {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(services.resolve(ProblemKind.class.getName()), CurveFitting.class.getName());
    Files.writeString(
        folder.resolve("curve.conf"),
        """
        nas {
          evaluation.kind = curve
          workers.count = 2
          policy { hidden-size = 8, learning-rate = 0.02 }
          search { epochs = %d, shared-minibatches = 40, controller-steps = 10, final-samples = 12 }
          search.learning-rate.initial = 0.2
          memory-buffer { samples-per-epoch = 20, reconstruct-samples = 5 }
        }
        """
            .formatted(EPOCHS));
    nas("run", "--config=curve.conf", "--run-id=whole");
    Process process =
        start(folder.resolve("killed.txt"), "run", "--config=curve.conf", "--run-id=killed");
    Path epochs = folder.resolve("runs/killed/epochs.csv");
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(5))
          .until(() -> Files.exists(epochs) && Files.readAllLines(epochs).size() > 3);
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertThat(folder.resolve("runs/killed/run.json")).doesNotExist();
    summary = nas("run", "--verbose", "--resume", "runs/killed");
  }

  @Test
  void the_killed_search_has_the_history_of_the_undisturbed_one() throws IOException {
    assertThat(summary).contains("search-resumed");
    assertThat(history("killed", "time", "worker"))
        .hasSize(EPOCHS * 10 + 12)
        .isEqualTo(history("whole", "time", "worker"));
    assertThat(history("whole").stream().map(line -> line.get("worker").asText()))
        .contains("worker-1", "worker-2");
  }

  @Test
  void the_summary_has_the_terms_of_the_curve_and_their_fit() throws IOException {
    assertThat(summary.substring(summary.indexOf("Search finished")).replaceAll(" +", " "))
        .contains("line on", "wave on", "R2 of the final candidates", "best " + bestFit())
        .containsPattern("best (0\\.99\\d|1\\.000)")
        .doesNotContainPattern(FOREIGN_WORDS);
  }

  @Test
  void the_report_speaks_of_the_objective() throws Exception {
    nas("report", "runs/killed", "--permutations=9");

    String text =
        Files.readString(folder.resolve("runs/killed/report.html"))
            .replaceAll("(?s)<(script|style|pre).*?</\\1>|<[^>]*>", " ");

    assertThat(text).contains("r2", "wave", "Table 1").doesNotContainPattern(FOREIGN_WORDS);
  }

  @Test
  @EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
  void the_page_ranks_by_the_objective() throws Exception {
    Path output = folder.resolve("web.txt");
    Process server = start(output, "web", "--port=0");
    try (Browser browser = Browser.open()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> Files.readString(output).matches("(?s).*http://\\S+\\n"));
      String link = Files.readString(output).replaceFirst("(?s).*(http://\\S+)\\n", "$1");
      browser.enter(link);
      String address = link.substring(0, link.indexOf('#'));
      browser.show(address + "#/run/killed/architectures");
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .untilAsserted(
              () ->
                  assertThat(browser.find(".architectures td:nth-child(2)").getText())
                      .contains(bestFit()));
      assertThat(browser.find("main").getText())
          .contains("r2", "wave")
          .doesNotContainPattern(FOREIGN_WORDS);
      assertThat(browser.find("th[aria-sort=descending]").getText()).startsWith("r2");

      browser.find(".architectures tbody a").click();
      awaitView(browser, "R2 of this architecture", "It rises", "\"wave\": \"on\"");
      browser.show(address + "#/runs");
      awaitView(browser, "best r2", bestFit());
      browser.show(address + "#/run/killed/overview");
      awaitView(
          browser,
          "best r2\n" + bestFit() + "\nas a final candidate",
          "Higher is better",
          "Training loss");
      browser.show(address + "#/run/killed/controller");
      awaitView(browser, "Entropy of each decision", "collapse index");
      browser.show(address + "#/run/killed/decisions");
      awaitView(browser, "The final candidates");
      browser.show(address + "#/compare?run=killed&run=whole");
      awaitView(browser, "Mean r2 of sampled architectures", "Open the report");
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  /** The highest R squared of a final candidate, as users see it. */
  private static String bestFit() throws IOException {
    return String.format(
        Locale.ROOT,
        "%.3f",
        history("killed").stream()
            .filter(line -> line.get("stage").asText().equals("derivation"))
            .mapToDouble(line -> line.findValue("r2").asDouble())
            .max()
            .orElseThrow());
  }

  /** Waits until the page has some texts, and checks that it has no word of another problem. */
  private static void awaitView(Browser browser, String... texts) {
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(browser.find("main").getText()).contains(texts));
    assertThat(browser.find("main").getText()).doesNotContainPattern(FOREIGN_WORDS);
  }

  private static List<JsonNode> history(String run, String... ignored) throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    for (String line : Files.readAllLines(folder.resolve("runs/" + run + "/history.jsonl"))) {
      lines.add(((ObjectNode) new ObjectMapper().readTree(line)).remove(List.of(ignored)));
    }
    return lines;
  }

  /** Runs a command that must succeed, and returns its output. */
  private static String nas(String... arguments) throws Exception {
    Path output = Files.createTempFile(folder, "output", ".txt");
    int code = start(output, arguments).waitFor();
    assertThat(code).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }

  private static Process start(Path output, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(SmallSearch.program(File.pathSeparator + folder));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }
}
