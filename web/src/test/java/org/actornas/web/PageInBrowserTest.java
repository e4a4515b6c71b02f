package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.ZipInputStream;
import org.actornas.checkpoint.Disk;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/**
 * Tests the web page in Chromium, using the runs of a real search. Skipped if Chromium is not
 * installed.
 */
@EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
@Tag("integration")
class PageInBrowserTest {
  private static final int EVALUATIONS = 2 * 4 + SmallRuns.CANDIDATES;
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  @TempDir private static Path folder;
  private static WebServer server;
  private static Browser browser;

  @BeforeAll
  static void open() throws Exception {
    Path run = SmallRuns.run(folder, "enas-memory");
    SmallRuns.copy(run, folder.resolve("live"));
    SmallRuns.copy(run, folder.resolve(MARKUP));
    SmallRuns.runByProgram(folder);
    server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test");
    browser = Browser.open();
  }

  @AfterAll
  static void close() {
    browser.close();
    server.close();
  }

  @AfterEach
  void the_console_is_empty() {
    assertThat(browser.console()).isEmpty();
  }

  @Test
  void runs_are_sorted_and_filtered() {
    show("");
    browser.awaitRows(".runs tbody th", 4);
    browser.find("thead th:first-child button").click();
    browser.awaitTexts("tbody th", MARKUP, "live", "run-enas-memory", "run-program");
    browser.find("thead th:first-child button").click();
    browser.awaitTexts("tbody th", "run-program", "run-enas-memory", "live", MARKUP);
    browser.find("input[name=filter]").sendKeys("finished live");
    browser.awaitTexts("tbody th", "live");
  }

  @Test
  void the_overview_offers_the_result_as_a_download(@TempDir Path downloads) throws Exception {
    show("#/run/run-program/overview");
    String button = "a.button[download][href$=run-program]";
    browser.awaitTexts(button, "Download the result (ZIP)");
    Path file = browser.download(browser.find(button), downloads, "run-program-best.zip");

    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
      assertThat(zip.getNextEntry().getName()).isEqualTo("best/");
      assertThat(zip.getNextEntry().getName()).isEqualTo("best/architecture.json");
    }
  }

  @Test
  void a_name_with_markup_is_shown_as_text() {
    show("");
    browser.awaitRows(".runs tbody th", 4);
    browser.link(MARKUP).click();
    browser.awaitTexts("h1", MARKUP + " finished");
    browser.awaitTexts(".charts figure:first-child h2", "Sampled cells");
    assertThat(browser.findAll("img[src=x]")).isEmpty();
  }

  @Test
  void cells_are_sorted_and_filtered_and_open() {
    show("#/run/run-enas-memory/architectures?sort=line&order=desc");
    browser.awaitRows(".architectures tbody th", EVALUATIONS);
    assertThat(browser.find(".architectures tbody a").getDomProperty("href"))
        .endsWith("line=" + EVALUATIONS);
    browser.find("select[name=stage] option[value=derivation]").click();
    browser.awaitRows(".architectures tbody th", SmallRuns.CANDIDATES);
    browser.find(".architectures tbody a").sendKeys(Keys.ENTER);
    awaitDrawing("dialog img.drawing");
    assertThat(browser.find("dialog .architecture-text code").getText()).matches("\\d( \\d){4}");
    browser.find("dialog header button").sendKeys(Keys.ESCAPE);
    browser.awaitRows("dialog", 0);
  }

  @Test
  void an_architecture_that_a_program_evaluated_is_shown_by_its_choices() {
    show("#/run/run-program/architectures?choice=0:0");
    await()
        .atMost(Browser.PATIENCE)
        .until(() -> browser.texts(".architectures .bad").contains("failed"));
    browser.find(".architectures tbody a").sendKeys(Keys.ENTER);
    browser.awaitRows("dialog .problem", 1);
    assertThat(browser.find("dialog .problem").getText())
        .matches("The program failed with exit code 1. .*/evaluations/\\d+/stderr.txt.*");
    show("#/run/run-program/architectures");
    await()
        .atMost(Browser.PATIENCE)
        .until(() -> !browser.texts(".architectures tbody a").isEmpty());
    assertThat(browser.find(".architectures tbody td").getText()).isEqualTo("2.000");
    browser.find(".architectures tbody a").sendKeys(Keys.ENTER);
    browser.awaitTexts("dialog .fit tbody th", "layers", "activation", "rate");
    assertThat(browser.find("dialog .architecture-text code").getText())
        .startsWith("{ \"layers\": 2,");
  }

  @Test
  void the_controller_and_its_decisions_are_drawn() {
    show("#/run/run-enas-memory/controller");
    browser.awaitRows(".charts canvas", 1);
    browser.awaitTexts(".figures dt", "collapse index", "effective rank", "dependence");
    show("#/run/run-enas-memory/decisions");
    browser.awaitRows(".slices canvas", 4);
    browser.awaitRows("figure.wide canvas", 1);
  }

  @Test
  void a_log_is_filtered_by_event() {
    show("#/run/run-enas-memory/log");
    browser.awaitRows(".log", 1);
    browser.find("select[name=event] option[value=epoch-finished]").click();
    browser.awaitRows(".log li", 2);
  }

  @Test
  void selected_runs_are_compared() {
    show("");
    browser.awaitRows(".runs tbody th", 4);
    browser.findAll("tbody input").forEach(WebElement::click);
    browser.link("Compare 4").click();
    browser.awaitRows(".runs tbody th", 4);
    browser.awaitRows("img.drawing", 3);
  }

  @Test
  void an_open_page_follows_a_search() throws IOException {
    String epochs = ".facts dd:last-child";
    show("#/run/live/overview");
    browser.awaitPart(epochs, "2 of 2");
    Path file = folder.resolve("live").resolve("epochs.csv");
    List<String> lines = Files.readAllLines(file);
    String next = lines.get(lines.size() - 1).replaceFirst("^2,", "3,");
    Files.writeString(file, next + "\n", StandardOpenOption.APPEND);
    browser.awaitPart(epochs, "3 of 3");
  }

  @Test
  void a_new_run_is_listed_and_shows_its_winner_first_and_its_choices_as_text() throws IOException {
    show("");
    browser.awaitRows(".runs tbody th", 4);
    Path run =
        WrittenRuns.byProgram(
            folder.resolve("new"),
            "[{ name = x, choices = [\"%s\", 1.0, [null, 3.10]] }]".formatted(MARKUP),
            List.of("2 99 stopped", "0 9", "1 6", "0 1"));
    try {
      browser.awaitRows(".runs tbody th", 5);
      show("#/run/new/architectures");
      browser.awaitTexts(
          ".architectures td:nth-child(2)", "6.000", "5.000", "5.000", "stopped at 99.00");
      browser.awaitTexts(".architectures td:nth-child(3)", "1.0", MARKUP, MARKUP, "[null,3.10]");
      show("#/run/new/overview");
      browser.awaitTexts(".architecture-text code", "{ \"x\": 1.0 }");
      show("");
      browser.awaitRows(".runs tbody th", 5);
    } finally {
      Files.delete(run.resolve("history.jsonl"));
    }
    browser.awaitRows(".runs tbody th", 4);
  }

  @Test
  void cells_that_were_trained_from_scratch_are_drawn_and_exported(@TempDir Path downloads)
      throws Exception {
    Path run = WrittenRuns.fromScratch(folder.resolve("scratch"), List.of("0,0,1 -4", "1,0,2 -3"));
    try {
      show("#/run/scratch/overview");
      browser.awaitTexts(".architecture-text code", "1 0 2");
      awaitDrawing("img.drawing");

      show("#/run/scratch/architectures");
      browser.awaitTexts(".architectures td:nth-child(2)", "-3.000", "-4.000");
      browser.awaitTexts(".architectures code", "1 0 2", "0 0 1");
      browser.find(".architectures tbody a").sendKeys(Keys.ENTER);
      awaitDrawing("dialog img.drawing");
      browser.find("dialog summary").click();
      assertThat(browser.download(browser.link("integers (ENAS)"), downloads, "cell-ints.txt"))
          .hasContent("1 0 2\n");
    } finally {
      browser.show("about:blank");
      Disk.deleteAll(run);
    }
  }

  @Test
  void the_report_opens_in_another_tab() {
    show("#/compare?run=run-enas-memory");
    browser.awaitTexts("a[href^='api/report']", "Open the report");

    browser.awaitTab(browser.link("Open the report"), "Search report");
  }

  @Test
  void each_server_of_a_host_asks_for_its_own_token() throws Exception {
    show("#/runs");
    try (WebServer other = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test")) {
      browser.show(other.address() + "/#/run/live/overview");
      browser.awaitTexts("h1", "Token");
      browser.find("input").sendKeys(server.token().text(), Keys.ENTER);
      browser.awaitPart(".problem", "rejects the token");
      browser.find("input").sendKeys(other.token().text(), Keys.ENTER);
      browser.awaitPart("h1", "live");

      show("#/run/live/overview");
      browser.awaitPart("h1", "live");
    }
    assertThat(browser.console()).isNotEmpty().allMatch(line -> line.getMessage().contains("401"));
  }

  private static void awaitDrawing(String selector) {
    browser.awaitRows(selector, 1);
    await()
        .atMost(Browser.PATIENCE)
        .until(() -> !"0".equals(browser.find(selector).getDomProperty("naturalWidth")));
  }

  private static void show(String address) {
    browser.show(server, address);
  }
}
