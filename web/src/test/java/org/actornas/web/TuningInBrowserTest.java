package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests the page on a {@link TunedRun}, at the width of a phone. */
@EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
@Tag("integration")
class TuningInBrowserTest {
  @TempDir private static Path folder;
  private static WebServer server;
  private static Browser browser;

  @BeforeAll
  static void open() throws Exception {
    TunedRun.withGoals(folder.resolve("goals"), 1e-4);
    TunedRun.withGoals(folder.resolve("twin"), 1e-4);
    TunedRun.withLosses(folder.resolve("losses"));
    Path epochs =
        WrittenRuns.ofCells(folder.resolve("cells"), List.of("controller 1 8000"))
            .resolve("epochs.csv");
    Files.writeString(epochs, Files.readString(epochs).replace(",1,,,,", ",1,8000000,8000,,"));
    server = WebServer.start(folder, "127.0.0.1", 0, List.of(), "test");
    browser = Browser.open();
    browser.setWidth(390);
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

  private static void show(String address) {
    browser.show(server, "#/" + address);
  }

  @Test
  void the_overview_has_the_trials_and_their_front_but_no_controller() {
    show("run/goals/overview");
    browser.awaitTexts("figure h2", "Trials", "Pareto front", "Learning curves");
    browser.awaitTexts(
        ".results + .panel .legend li",
        "complete",
        "breaks a constraint",
        "stopped early",
        "failed",
        "best so far");
    browser.awaitRows(".tabs a", 4);

    browser.find("select[name=x] option[value=loss]").click();
    browser.awaitRows("[aria-label^='accuracy by loss']", 1);
    browser.link("2 architectures").click();
    browser.awaitTexts(".architectures tbody th", "4", "0");
  }

  @Test
  void a_trial_shows_its_numbers_its_curve_and_its_output_as_text() {
    show("run/goals/architectures?decision:0_from=0.004&latency_to=50");
    browser.awaitTexts(".architectures tbody th", "4");
    browser.link("4").click();

    browser.awaitTexts("dialog dd", "complete", "4s", "0.8", "30", "3,000");
    browser.awaitTexts("dialog .architecture-text code", "{ \"lr\": 0.005, \"width\": 16 }");
    browser.awaitRows("dialog canvas", 1);
    browser.awaitTexts("dialog pre", TunedRun.MARKUP, "a warning");

    show("run/goals/overview?line=2");
    browser.awaitTexts("dialog .problem", "It breaks the constraint latency <= 50.");
  }

  @Test
  void confirmations_and_invalid_combinations_are_marked() throws Exception {
    Path history = TunedRun.withLosses(folder.resolve("marked")).resolve("history.jsonl");
    Files.writeString(
        history,
        Files.readString(history)
            .replace("\"step\":3,", "\"step\":3,\"invalid\":true,")
            .replace("\"step\":5,", "\"step\":5,\"confirms\":true,"));

    show("run/marked/architectures");
    browser.awaitTexts(".architectures tbody tr:nth-child(2) strong", "confirmation, 4000");
    browser.awaitTexts(".architectures tbody [title='no memory']", "invalid");
    browser.link("5").click();
    browser.awaitTexts("dialog dl div:nth-child(-n+2) dd", "complete", "confirmation");
    show("run/marked/overview?line=4");
    browser.awaitTexts("dialog dl div:first-child dd", "invalid combination");
  }

  @Test
  void slices_have_logarithmic_axes_and_numbers_in_order() {
    show("run/goals/decisions?objective=latency");
    browser.awaitRows("[aria-label^='latency by lr (log)'] canvas", 1);
    browser.awaitRows("[aria-label^='latency by width'] canvas", 1);

    assertThat(
            browser.evaluate(
                """
        const chart = echarts.getInstanceByDom(document.querySelector("[aria-label^='latency by width']"));
        return [0, 1, 2].map(chart.getOption().xAxis[0].axisLabel.formatter);"""))
        .isEqualTo("[8, 16, 64]");
  }

  @Test
  void the_effect_of_a_part_of_a_range_leads_to_all_its_trials() throws Exception {
    WrittenRuns.byProgram(
        folder.resolve("grid"),
        "[{ name = a, min = 0, max = 39 }]",
        IntStream.range(0, 40).mapToObj(i -> i + " " + i).toList());
    show("run/grid/decisions");
    String first = ".effects tbody tr:first-child ";
    browser.awaitRows(first + "a", 1);
    String trials = browser.find(first + "td:last-child").getText();

    browser.find(first + "a").sendKeys(Keys.ENTER);

    browser.awaitTexts("p[role=status]", trials + " of 40 trials");
  }

  @Test
  void a_loss_is_shown_as_a_loss() {
    show("run/losses/architectures?loss_to=3000");
    browser.awaitTexts(".architectures td:nth-child(2)", "1000", "3000", "stopped at 500.0");
    assertThat(browser.find("main").getText()).doesNotContain("reward");
    show("runs?filter=losses");
    browser.awaitTexts(".runs strong", "1000");
  }

  @Test
  void compared_runs_of_one_strategy_have_different_colours() {
    show("compare?run=goals&run=twin");
    String icons = "figure:first-child .legend path";
    browser.awaitRows(icons, 2);

    assertThat(browser.findAll(icons).stream().map(icon -> icon.getCssValue("fill")))
        .doesNotHaveDuplicates();
  }

  @Test
  void all_tabs_and_axis_labels_are_in_sight() {
    show("run/cells/overview");
    browser.awaitRows(".tabs a", 5);
    browser.awaitRows("figure:first-child .chart svg", 1);

    assertThat(
            browser.evaluate(
                """
        return [...document.querySelectorAll('.tabs a, .chart text[text-anchor=end]')].filter(one => {
          const [own, outer] = [one, one.closest('.tabs, .chart')].map(box => box.getBoundingClientRect());
          return own.left < outer.left || own.right > outer.right + 1;
        }).map(one => one.textContent);"""))
        .isEqualTo("[]");
  }

  @Test
  void the_front_fills_its_chart_until_the_reader_zooms_out() {
    show("run/goals/overview");
    String chart = "[aria-label^='accuracy by latency']";
    browser.awaitRows(chart + ":not([aria-label*=breaks])", 1);
    assertThat(browser.find("main").getText()).contains("Outside the chart: 1 worse trial.");

    browser.link("Zoom out").sendKeys(Keys.ENTER);

    browser.awaitRows(chart + "[aria-label*='1 breaks']", 1);
  }

  @Test
  void the_facts_have_whole_flags_and_with_a_budget_no_epochs() throws Exception {
    Path config = TunedRun.withLosses(folder.resolve("flags")).resolve("config.conf");
    Files.writeString(config, Files.readString(config).replace("[\"true\"]", "[sh, \"--a-b\"]"));
    show("run/flags/overview");

    browser.awaitTexts("dd .word", "sh", "--a-b");
    assertThat(browser.find("dd .word").getCssValue("display")).isEqualTo("inline-block");
    assertThat(browser.find("main").getText()).doesNotContain("per epoch", "last epoch");
  }

  @Test
  void in_a_tie_the_slices_mark_the_best_of_the_overview() throws Exception {
    Path history = TunedRun.withGoals(folder.resolve("tie"), 1e-4).resolve("history.jsonl");
    Files.writeString(
        history, Files.readString(history).replace("0.7", "0.8").replace(":40", ":20"));
    show("run/tie/overview");
    browser.awaitTexts(".best a[href*='line=']", "Trial 5");
    show("run/tie/decisions");
    browser.awaitRows("[aria-label^='accuracy by lr'] canvas", 1);

    assertThat(
            browser.evaluate(
                """
        const chart = echarts.getInstanceByDom(document.querySelector("[aria-label^='accuracy by lr']"));
        return (10 ** chart.getOption().series.at(-1).data[0][0]).toFixed(4);"""))
        .isEqualTo("0.0002");
  }
}
