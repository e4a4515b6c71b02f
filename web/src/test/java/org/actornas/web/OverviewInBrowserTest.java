package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the page on stored runs, in a window of 1280 by 800 pixels. */
@EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
@Tag("integration")
class OverviewInBrowserTest {
  private static final Path STORED = Path.of("..", "target", "stored");
  private static final String ONE_STAGE = "format-15-one-stage/stored/";
  @TempDir private static Path folder;
  private static WebServer server;
  private static Browser browser;

  @BeforeAll
  static void open() throws Exception {
    for (String run : List.of("text-finished", "text-killed-finals", "text-killed-shared")) {
      SmallRuns.copy(STORED.resolve(ONE_STAGE + run), folder.resolve(run));
    }
    for (String run : List.of("cell-finished", "net-finished", "tune-finished")) {
      SmallRuns.copy(STORED.resolve("format-15/stored/" + run), folder.resolve(run));
    }
    SmallRuns.copy(STORED.resolve("release-0.10.0/runs/command-finished"), folder.resolve("small"));
    SmallRuns.copy(
        STORED.resolve("format-15-parts/stored/shrink-finished"), folder.resolve("older"));
    server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test");
    browser = Browser.open();
    browser.setWidth(1280);
  }

  @AfterAll
  static void close() {
    browser.close();
    server.close();
  }

  private static void show(String run, String tab) {
    browser.show(server, "#/run/" + run + "/" + tab);
    await()
        .atMost(Browser.PATIENCE)
        .until(
            () ->
                !browser
                        .findAll(
                            tab.equals("architectures")
                                ? "tr.link"
                                : ".panels > :not(.results) .chart, main:not(:has(.panels)) .chart")
                        .isEmpty()
                    && browser
                        .evaluate("return [...document.images].every(one => one.complete)")
                        .equals("true"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "text-finished",
        "text-killed-finals",
        "text-killed-shared",
        "cell-finished",
        "net-finished",
        "tune-finished"
      })
  void the_first_screen_has_the_numbers_the_curve_and_the_picture(String run) {
    show(run, "overview");

    assertThat(List.of(".state", ".key-numbers", ".results + * .chart", ".picture > *"))
        .allMatch(browser::isInSight);
  }

  @Test
  void the_chosen_model_stands_beside_the_baseline_model() {
    show("cell-finished", "overview");

    browser.awaitTexts(
        ".key-numbers div:first-child > *", "test perplexity", "4.53", "baseline model 4.51");
    browser.awaitTexts(
        ".results + * .legend li:nth-child(-n+3)",
        "chosen model",
        "baseline model",
        "other finalists");
  }

  /** The terminal has the same notes and table of models, and their words are tested there. */
  @ParameterizedTest
  @ValueSource(strings = {"text-finished", "text-killed-finals"})
  void one_model_that_trains_is_no_contest(String run) {
    for (String tab : List.of("overview", "architectures", "controller", "decisions")) {
      show(run, tab);

      assertThat(
              browser.evaluate(
                  """
 const page = document.querySelector('main').cloneNode(true);
 page.querySelectorAll('h1, .results, .warnings').forEach(one => one.remove());
 return page.textContent;"""))
          .as(tab)
          .doesNotContainPattern(
              "(?i)finals|finalist|best cell|winner|yardstick|trained on|candidate \\d");
    }
  }

  @Test
  void a_shrink_begins_with_its_original_and_its_numbers_before_and_after() {
    show("small", "overview");

    assertThat(List.of(".answer", ".results + * .chart")).allMatch(browser::isInSight);
    browser.awaitTexts(".answer h2", "A smaller original");
    assertThat(browser.texts(".answer dt")).startsWith("parameters", "FLOPs").endsWith("agreement");
    assertThat(browser.find(".answer dd").getText()).matches("21\\.5k → 1\\d(\\.\\d)?k");
    browser.awaitPart(".panels", "Best validation loss so far");
  }

  @Test
  void the_layers_of_a_shrink_can_be_sorted() {
    show("small", "overview");

    browser.press("original");

    browser.awaitTexts(".picture [aria-sort=ascending]", "original");
    assertThat(
            browser.findAll(".picture td:nth-of-type(1)").stream()
                .map(cell -> Integer.valueOf(cell.getDomProperty("textContent")))
                .toList())
        .hasSizeGreaterThan(3)
        .isSorted();
  }

  @Test
  void runs_of_shrink_with_other_inputs_have_a_report_of_their_models() {
    browser.show(server, "#/compare?run=small&run=older");
    browser.awaitPart(".controls", "Open the report");

    browser.awaitTab(browser.link("Open the report"), "Smaller models");
  }

  @Test
  void a_report_that_is_refused_says_why_in_words() {
    browser.show(server, "#/compare?run=text-finished&run=cell-finished");
    browser.awaitPart(".controls", "Open the report");

    browser.inTab(
        browser.link("Open the report"),
        () -> assertThat(browser.find("body").getText()).startsWith("runs with different"));
  }

  @Test
  void a_finished_search_has_a_verdict_on_its_controller_and_a_link_to_its_report() {
    show("text-finished", "overview");

    browser.awaitPart(".verdict", "The controller has");
    assertThat(browser.find(".tabs a[href^='api/report']").getDomAttribute("href"))
        .isEqualTo("api/report?run=text-finished");
  }

  @Test
  void an_opened_trial_adds_no_step_to_the_history() {
    show("tune-finished", "architectures");
    String steps = browser.evaluate("return history.length");

    browser.find("tr.link a").click();
    browser.awaitRows("dialog", 1);
    browser.press("Close");
    browser.awaitRows("dialog", 0);

    assertThat(browser.evaluate("return history.length")).isEqualTo(steps);
  }

  @Test
  void the_list_has_the_time_of_all_phases() {
    browser.show(server, "#/runs?filter=cell-finished");

    browser.awaitPart(".runs tbody", "1m 44s");
  }

  @Test
  void a_stalled_disk_is_shown_even_if_no_run_can_be_read() throws IOException {
    Map<String, String> answers =
        Map.of(
            "api/place",
            "{\"cluster\":true}",
            "status",
            "{\"disk\":\"the disk has not answered\"}");
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          String name = exchange.getRequestURI().getPath().replaceFirst("^/(assets/)?", "");
          Optional<Assets.Asset> answer =
              answers.containsKey(name)
                  ? Optional.of(
                      new Assets.Asset(
                          "application/json", answers.get(name).getBytes(StandardCharsets.UTF_8)))
                  : Assets.named(name);
          if (answer.isPresent()) { // any other request waits for the disk
            try (exchange) {
              exchange.getResponseHeaders().set("Content-Type", answer.get().type());
              exchange.sendResponseHeaders(200, 0);
              exchange.getResponseBody().write(answer.get().content());
            }
          }
        });
    node.start();
    try {
      browser.show(
          "http://localhost:" + node.getAddress().getPort() + "/index.html#/run/a/overview");

      browser.awaitTexts("[role=alert]", "Warning: the disk has not answered.");
    } finally {
      node.stop(0);
    }
  }
}
