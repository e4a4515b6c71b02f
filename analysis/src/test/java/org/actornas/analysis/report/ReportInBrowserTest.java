package org.actornas.analysis.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.analysis.measure.StudyFindings;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Opens the page in Chromium, if it is installed. */
@Tag("integration")
class ReportInBrowserTest {
  @TempDir private static Path folder;

  /** Not cleaned up, because the browser's child processes may write here after it exits. */
  @TempDir(cleanup = CleanupMode.NEVER)
  private static Path profile;

  private static String drawn = "";
  private static String console = "";
  private static int figures;

  @BeforeAll
  static void open() throws Exception {
    Optional<Path> browser = browser();
    assumeTrue(browser.isPresent(), "chromium is not on the PATH");
    List<RunEvidence> runs = MadeUpRun.study(1, 2);
    Path page = ReportFiles.write(folder, StudyFindings.of(runs, new MeasureSettings(19, 1)));
    figures = count(Files.readString(page), "id=\"chart-");
    drawn = render(page, "light");
    console = Files.readString(folder.resolve("console.txt"));
  }

  private static String render(Path page, String scheme) throws Exception {
    Path out = folder.resolve("dom.html");
    Path err = folder.resolve("console.txt");
    Process process =
        new ProcessBuilder(
                browser().orElseThrow().toString(),
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--enable-logging=stderr",
                "--virtual-time-budget=10000",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--blink-settings=preferredColorScheme=" + (scheme.equals("dark") ? 0 : 1),
                "--user-data-dir=" + profile,
                "--dump-dom",
                page.toUri().toString())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("chromium ends").isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as(Files.readString(err)).isZero();
    return Files.readString(out);
  }

  @Test
  void charts_have_light_text_on_a_dark_page() throws Exception {
    String light = "<text [^>]*fill=\"#a5aeb9\"";

    assertThat(count(render(folder.resolve("report.html"), "dark"), light)).isPositive();
    assertThat(count(drawn, light)).isZero();
  }

  @Test
  void every_picture_is_replaced_by_a_chart() {
    assertThat(figures).isGreaterThan(10);
    assertThat(drawn).contains("data-charts=\"" + figures + "\"");
    assertThat(count(drawn, "_echarts_instance_=")).isEqualTo(figures);
    assertThat(count(drawn, "<img [^>]*hidden=\"\"")).isEqualTo(figures);
  }

  @Test
  void charts_have_lines_and_bands_in_the_strategies_colours() {
    assertThat(count(drawn, "<path [^>]*stroke=\"#0072b2\"")).isPositive();
    assertThat(count(drawn, "<path [^>]*fill=\"#0072b2\" fill-opacity=\"0.16\"")).isPositive();
  }

  @Test
  void the_legend_of_figure_1_has_every_line() {
    String chart =
        drawn.substring(drawn.indexOf("id=\"chart-figure1"), drawn.indexOf("id=\"chart-figure2"));

    assertThat(
            Pattern.compile("([^>]*)</button>")
                .matcher(chart.substring(chart.indexOf("<button")))
                .results()
                .map(found -> found.group(1)))
        .containsExactly("untrained", "uniform", "enas", "enas-memory (nll x 1)");
  }

  @Test
  void the_console_has_no_errors() {
    assertThat(console.lines().filter(line -> line.contains("CONSOLE"))).isEmpty();
  }

  private static int count(String text, String pattern) {
    return (int) Pattern.compile(pattern).matcher(text).results().count();
  }

  private static Optional<Path> browser() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(Path::of)
        .flatMap(path -> Stream.of(path.resolve("chromium"), path.resolve("chromium-browser")))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
