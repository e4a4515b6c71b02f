package org.actornas.analysis.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ReportFilesTest {
  private static final List<RunEvidence> RUNS = runs();
  private static final StudyFindings FINDINGS = findings(RUNS);

  @TempDir private static Path study;
  private static String page = "";

  @BeforeAll
  static void report() throws IOException {
    page = Files.readString(ReportFiles.write(study, FINDINGS));
  }

  @Test
  void the_sections_are_in_order_with_the_verdict_first() throws Exception {
    assertThat(texts(document(page), "h2"))
        .containsExactly(
            "Verdict",
            "The sampled cells",
            "What the controller remembers",
            "Table 1: do similar cells have similar states?",
            "The best cell",
            "Learning curves",
            "Which decisions matter?",
            "Controller health",
            "Do shared weights rank cells correctly?",
            "Configuration and provenance");
    assertThat(texts(document(page), "li")).containsAll(FINDINGS.verdict());
  }

  @Test
  void the_page_loads_nothing_from_the_network() {
    String withoutScripts = page.replaceAll("(?s)<script>.*?</script>", "");

    assertThat(withoutScripts)
        .contains("default-src 'none'")
        .doesNotContain("src=\"http", "href=\"http", "url(http", "@import", "<iframe", "<object");
    assertThat(page).doesNotContain("<script src", "<link rel=\"stylesheet\"");
  }

  @Test
  void every_figure_is_a_picture_a_chart_and_a_table_of_numbers() throws Exception {
    Document document = document(page);
    List<String> names =
        Pattern.compile("id=\"chart-([a-z0-9_-]+)\"")
            .matcher(page)
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(names)
        .contains(
            "figure1-decisions",
            "figure2-random",
            "figure3-enas",
            "figure4-enas-decisions",
            "ranking",
            "health-reconstruction-loss")
        .doesNotHaveDuplicates();
    for (String name : names) {
      Path figures = study.resolve("figures");
      assertThat(ImageIO.read(figures.resolve(name + ".png").toFile()).getWidth())
          .isGreaterThanOrEqualTo(800);
      assertThat(Files.readAllLines(figures.resolve(name + ".csv"))).hasSizeGreaterThan(1);
      assertThat(figures.resolve(name + ".svg"))
          .content(UTF_8)
          .contains("<text")
          .doesNotContain("Figure");
      assertThat(figures.resolve(name + ".pdf")).isNotEmptyFile();
      assertThat(page).contains("href=\"figures/" + name + ".pdf\"");
    }
    NodeList images = document.getElementsByTagName("img");
    assertThat(images.getLength()).isEqualTo(names.size());
    for (int i = 0; i < images.getLength(); i++) {
      assertThat(((Element) images.item(i)).getAttribute("alt")).isNotBlank();
    }
  }

  @Test
  void figure_3_has_every_state_at_full_precision() throws IOException {
    List<String> lines = Files.readAllLines(study.resolve("figures/figure3-enas.csv"));
    double[] first =
        Stream.of(lines.get(1).split(",")).skip(1).mapToDouble(Double::parseDouble).toArray();

    RunEvidence enas = RUNS.get(1);
    assertThat(enas.strategy()).isEqualTo("enas");
    assertThat(lines).hasSize(1 + MadeUpRun.CELLS);
    assertThat(first).isEqualTo(enas.traces().trained().finalHidden()[0]);
  }

  @Test
  void figure_2_counts_all_cells() throws IOException {
    double percent =
        Files.readAllLines(study.resolve("figures/figure2-enas.csv")).stream()
            .filter(line -> line.startsWith("enas,"))
            .mapToDouble(line -> Double.parseDouble(line.split(",")[2]))
            .sum();
    int beyond =
        FINDINGS.figure2().orElseThrow().series().stream()
            .filter(series -> series.label().equals("enas"))
            .findFirst()
            .orElseThrow()
            .beyond();

    assertThat(percent)
        .isCloseTo(100.0 * (2 * MadeUpRun.CELLS - beyond) / (2 * MadeUpRun.CELLS), within(1e-9));
  }

  @Test
  void the_page_shows_what_the_problem_adds() throws IOException {
    assertThat(page)
        .contains(
            "Trained to the end. Under the shared weights of its search, it was 100.00.",
            "<figure>drawn</figure>");
    assertThat(Files.readAllLines(study.resolve("figures/summary.csv")).get(3))
        .endsWith("30.88, 1 of 2 seeds (24 epochs)\",110.00 ± 0.71,50.25 ± 0.35");
  }

  @Test
  void another_problem_gets_the_whole_report_in_its_own_words(@TempDir Path folder)
      throws Exception {
    Objective accuracy = new Objective("accuracy", Objective.Goal.MAX, 1);
    List<RunEvidence> runs =
        List.of(
            new MadeUpRun("random", 1).objective(accuracy).lowest(30).build(),
            new MadeUpRun("enas", 1).objective(accuracy).lowest(70).build());

    Document document = document(Files.readString(ReportFiles.write(folder, findings(runs))));

    assertThat(texts(document, "h2")).hasSize(10);
    assertThat(texts(document, "main").get(0))
        .contains(
            "No strategy is shown to find better architectures than random search.",
            "the accuracy of the chosen architecture of enas was",
            "The validation accuracy is 89.0 under the shared weights",
            "Each point is an architecture.",
            "the two accuracies")
        .doesNotContainIgnoringCase("cell")
        .doesNotContainIgnoringCase("perplexit")
        .doesNotContainIgnoringCase("program")
        .doesNotContain("node", "corpus", "lower is better", "PTB");
    assertThat(Files.readAllLines(folder.resolve("figures/summary.csv")))
        .contains("enas,1,79.5,89.0,35.8,79.5,");
  }

  @Test
  void the_text_of_a_run_is_escaped() {
    assertThat(page)
        .contains("# &lt;b&gt;markup&lt;/b&gt; &amp; more")
        .contains("Linux &lt;x86_64&gt; &amp; &quot;friends&quot;")
        .doesNotContain("<b>markup</b>");
  }

  @Test
  void the_same_runs_give_the_same_bytes_in_every_locale(@TempDir Path again) throws IOException {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      ReportFiles.write(again, FINDINGS);
    } finally {
      Locale.setDefault(before);
    }

    try (Stream<Path> files = Files.walk(study).filter(Files::isRegularFile)) {
      assertThat(files)
          .isNotEmpty()
          .allSatisfy(
              file ->
                  assertThat(again.resolve(study.relativize(file))).hasSameBinaryContentAs(file));
    }
  }

  @Test
  void one_run_says_what_is_missing_and_how_to_get_it(@TempDir Path folder) throws Exception {
    List<RunEvidence> one = List.of(new MadeUpRun("enas", 2).build());

    assertThat(absent(Files.readString(ReportFiles.write(folder, findings(one)))))
        .anySatisfy(text -> assertThat(text).contains("no random run", "nas study"))
        .anySatisfy(text -> assertThat(text).contains("reconstruction loss", "enas-memory"));
  }

  @Test
  void a_run_without_results_still_has_a_report(@TempDir Path folder) throws Exception {
    List<RunEvidence> none = List.of(new MadeUpRun("enas", 1).empty());
    String empty = Files.readString(ReportFiles.write(folder, findings(none)));

    assertThat(texts(document(empty), "h2")).hasSize(10);
    assertThat(absent(empty))
        .anySatisfy(text -> assertThat(text).contains("Figure 1 cannot be drawn"))
        .anySatisfy(text -> assertThat(text).contains("Figure 2 cannot be drawn"))
        .anySatisfy(text -> assertThat(text).contains("Figures 3 and 4 cannot be drawn"))
        .anySatisfy(text -> assertThat(text).contains("No run has a finished epoch"));
  }

  private static class Trainable implements ReportAdditions {
    @Override
    public Optional<FullTraining> fullTraining() {
      return Optional.of(FullTraining.NOT_YET);
    }
  }

  private static final class Trained implements ReportAdditions {
    @Override
    public Optional<FullTraining> fullTraining() {
      return Optional.of(new FullTraining(31.204, 30.877, 24));
    }

    @Override
    public Map<Passage, String> texts() {
      return Map.of(Passage.TRAINED, "Trained to the end.");
    }

    @Override
    public Optional<String> figure(Architecture architecture) {
      return Optional.of("<figure>drawn</figure>");
    }
  }

  private static List<RunEvidence> runs() {
    List<RunEvidence> runs = new ArrayList<>(MadeUpRun.study(1, 2));
    runs.set(0, new MadeUpRun("random", 1).lowest(150).additions(new Trainable()).build());
    runs.set(
        2,
        new MadeUpRun("enas-memory", 1)
            .reconstruction("nll x 1")
            .memory(0.5)
            .additions(new Trained())
            .build());
    return runs;
  }

  private static StudyFindings findings(List<RunEvidence> runs) {
    return StudyFindings.of(runs, new MeasureSettings(19, 1));
  }

  private static List<String> absent(String html) throws Exception {
    NodeList paragraphs = document(html).getElementsByTagName("p");
    return Stream.iterate(0, i -> i < paragraphs.getLength(), i -> i + 1)
        .map(i -> (Element) paragraphs.item(i))
        .filter(p -> p.getAttribute("class").equals("absent"))
        .map(Element::getTextContent)
        .toList();
  }

  private static List<String> texts(Document document, String element) {
    NodeList found = document.getElementsByTagName(element);
    return Stream.iterate(0, i -> i < found.getLength(), i -> i + 1)
        .map(i -> found.item(i).getTextContent())
        .toList();
  }

  /** Parses the page as XML after removing its scripts and doctype. */
  private static Document document(String html) throws Exception {
    String markup =
        html.replaceAll("(?s)<script>.*?</script>", "").replaceFirst("<!DOCTYPE html>", "");
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(markup)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"random", "darts", "random,evolution,example.HillClimbing"})
  void without_a_controller_nothing_shows_one(String strategies, @TempDir Path folder)
      throws Exception {
    Document document = document(report(folder, strategies.split(",")));

    for (String element : List.of("h2", "h3", "h4", "figcaption")) {
      assertThat(String.join(" ", texts(document, element)))
          .doesNotContainIgnoringCase("controller", "baseline", "entropy", "policy");
    }
    assertThat(folder.resolve("figures"))
        .isDirectoryContaining("glob:**/figure2-*.pdf")
        .isDirectoryNotContaining("glob:**/{figure[134],table1,collapse}*");
    assertThat(folder.resolve("figures/data/hidden-states.csv")).content().contains(",untrained,");
  }

  @Test
  void beside_a_controller_only_random_search_stands_for_an_untrained_one(@TempDir Path folder)
      throws IOException {
    assertThat(report(folder, "random", "darts", "enas"))
        .contains("Random search has no controller.");
    for (String name : List.of("table1", "table1-runs", "collapse", "health-entropy")) {
      assertThat(folder.resolve("figures/" + name + ".csv"))
          .content(UTF_8)
          .contains("random", "enas")
          .doesNotContain("darts");
    }
    assertThat(folder.resolve("figures/health-reward.csv"))
        .content()
        .contains("darts,1,", "enas, baseline")
        .doesNotContain("darts, baseline", "random, baseline");
  }

  @Test
  void pictures_have_plain_names_and_csv_files_have_the_labels(@TempDir Path folder)
      throws IOException {
    RunEvidence run = new MadeUpRun("enas-memory", 1).reconstruction("nll x 1.0").build();
    ReportFiles.write(folder, findings(List.of(run)));

    try (Stream<Path> files = Files.list(folder.resolve("figures"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".svg")))
          .isNotEmpty()
          .allSatisfy(
              file ->
                  assertThat(file)
                      .content(UTF_8)
                      .contains("enas-memory (nll)")
                      .doesNotContain("x 1.0"));
    }
    assertThat(folder.resolve("figures/figure2-enas-memory-nll-x-1_0.csv"))
        .content()
        .contains("enas-memory (nll x 1.0),");
  }

  @Test
  void one_retrained_cell_is_not_tested(@TempDir Path folder) throws IOException {
    List<RunEvidence> runs = List.of(new MadeUpRun("random", 1).retrained(1).build());

    assertThat(ReportFiles.write(folder, findings(runs)))
        .content(UTF_8)
        .contains("no ranking can be tested")
        .doesNotContain("τ-b");
    assertThat(folder.resolve("figures/ranking-tau.csv")).exists();
  }

  @Test
  void the_figures_of_an_earlier_report_go_and_the_users_files_stay(@TempDir Path folder)
      throws IOException {
    Path figures = Files.createDirectory(folder.resolve("figures"));
    Files.writeString(
        folder.resolve("report.html"),
        "<span class=\"files\">figures/figure3-darts.png, figures/figure3-darts.csv; figures/../own.csv</span>");
    for (String name :
        List.of("figure3-darts.png", "figure3-darts.csv", "figure3-darts.pdf", "../own.csv")) {
      Files.createFile(figures.resolve(name));
    }

    assertThat(report(folder, "darts")).contains("figure2-darts.svg");
    assertThat(report(folder, "random")).contains("figure2-random.svg");

    try (Stream<Path> files = Files.list(figures)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .contains("summary.csv", "ranking.pdf")
          .filteredOn(name -> name.contains("darts"))
          .containsExactly("figure3-darts.pdf");
    }
    assertThat(folder.resolve("own.csv")).exists();
  }

  private static String report(Path folder, String... strategies) throws IOException {
    List<RunEvidence> runs =
        Stream.of(strategies).map(name -> new MadeUpRun(name, 1).build()).toList();
    return Files.readString(ReportFiles.write(folder, findings(runs)));
  }
}
