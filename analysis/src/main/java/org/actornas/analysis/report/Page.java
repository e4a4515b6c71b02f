package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Markup;
import org.actornas.analysis.report.Section.Paragraph;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.checkpoint.Sha256;

/**
 * Writes the report as one HTML page. Each figure loads as a static picture. The page's script
 * replaces the picture with an interactive chart, except in print. The content security policy
 * blocks network access and allows only the two embedded scripts, identified by their hashes.
 */
final class Page {
  /** Sorts the keys, because reflection lists the methods of a figure in no fixed order. */
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY).build();

  private static final String WEBJAR = "/META-INF/maven/org.webjars.npm/echarts/pom.properties";

  private final Map<String, byte[]> pictures;

  /** The plain label of each strategy, by its label. */
  private final Map<String, String> names;

  private Page(Map<String, byte[]> pictures, Map<String, String> names) {
    this.pictures = pictures;
    this.names = names;
  }

  /**
   * Writes the whole page.
   *
   * @param pictures the PNG file of each figure, by the name of the figure
   * @throws IOException if a resource is not on the class path
   */
  static String of(Study study, List<Section> sections, Map<String, byte[]> pictures)
      throws IOException {
    String charts = echarts();
    String script = resource("report.js");
    List<RunEvidence> runs = study.runs().map(RunFindings::evidence).toList();
    String name =
        runs.size() == 1 ? "run " + Markup.escape(runs.get(0).id()) : runs.size() + " runs";
    StringBuilder html = new StringBuilder();
    html.append(
        """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8"/>
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; \
        style-src 'unsafe-inline'; script-src %s %s; base-uri 'none'; form-action 'none'"/>
        <meta name="viewport" content="width=device-width, initial-scale=1"/>
        <meta name="color-scheme" content="light dark"/>
        <title>Search report: %s</title>
        <link rel="icon" href="data:,"/>
        <style>
        %s</style>
        </head>
        <body>
        <header>
        <p class="eyebrow">actor-nas · architecture search</p>
        <h1>Report on %s</h1>
        <p>%s. %s.</p>
        <ul class="strategies">
        """
            .formatted(
                hash(charts),
                hash(script),
                name,
                resource("report.css"),
                name,
                Markup.escape(runs.get(0).search().provenance().evaluation()),
                study.findings().bestSoFar().isPresent()
                    ? count(runs, run -> run.trials().size(), "trial")
                    : count(runs, run -> run.epochs().size(), "epoch")));
    study.strategies().forEach(strategy -> html.append(strategy(strategy)));
    html.append("</ul>\n<nav aria-label=\"Sections\"><ol>\n");
    for (Section section : sections) {
      html.append(
          "<li><a href=\"#%s\">%s</a></li>\n"
              .formatted(section.id(), Markup.escape(section.title())));
    }
    html.append("</ol></nav>\n</header>\n<main>\n");
    Page page =
        new Page(
            pictures,
            study.strategies().stream()
                .collect(toMap(ReportedStrategy::label, ReportedStrategy::plainLabel)));
    for (Section section : sections) {
      html.append(
          "<section aria-labelledby=\"%s\">\n<h2 id=\"%s\">%s</h2>\n"
              .formatted(section.id(), section.id(), Markup.escape(section.title())));
      for (Part part : section.parts()) {
        html.append(page.part(part));
      }
      html.append("</section>\n");
    }
    html.append(
        """
        </main>
        <footer><p><span class="files">The folder <code>figures/</code> beside this page has all figures as PNG, SVG, PDF and \
        CSV, and all tables as CSV.</span> The strategies and measures follow Adam and Lorraine, “Understanding Neural \
        Architecture Search Techniques”, arXiv 1904.00438. Charts: Apache ECharts (Apache-2.0).</p>\
        </footer>
        """);
    return html.append("<script>")
        .append(charts)
        .append("</script>\n<script>")
        .append(script)
        .append("</script>\n</body>\n</html>\n")
        .toString();
  }

  /** Writes a page with one table, which needs no script. */
  static String of(String title, Table table) throws IOException {
    return """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8"/>
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'"/>
        <meta name="viewport" content="width=device-width, initial-scale=1"/>
        <title>%1$s</title>
        <style>
        %2$s</style>
        </head>
        <body><header><h1>%1$s</h1></header><main>%3$s</main></body>
        </html>
        """
        .formatted(
            Markup.escape(title),
            resource("report.css"),
            new Page(Map.of(), Map.of()).table(table));
  }

  /** The length of each search, such as "6 epochs" or "1 to 6 epochs". */
  private static String count(
      List<RunEvidence> runs, ToIntFunction<RunEvidence> length, String unit) {
    IntSummaryStatistics counts = runs.stream().mapToInt(length).summaryStatistics();
    return (counts.getMin() == counts.getMax() ? "" : counts.getMin() + " to ")
        + counts.getMax()
        + " "
        + (counts.getMax() == 1 ? unit : unit + "s");
  }

  private static String strategy(ReportedStrategy strategy) {
    String inPaper =
        switch (strategy.name()) {
          case "enas" -> "the paper’s unsupervised; ";
          case "enas-memory" ->
              strategy
                      .first()
                      .evidence()
                      .search()
                      .reconstruction()
                      .orElse("")
                      .matches("softmax-ce .*")
                  ? "the paper’s supervised; "
                  : "the paper’s supervised controller with another loss; ";
          default -> "";
        };
    return "<li><span class=\"swatch\" style=\"background-color:%s\"></span>%s <span class=\"soft\">%s%s %s</span></li>\n"
        .formatted(
            strategy.look().colour(),
            Markup.escape(strategy.plainLabel()),
            inPaper,
            strategy.seeds().size() == 1 ? "seed" : "seeds",
            strategy.seeds().stream()
                .map(run -> Long.toString(run.evidence().seed()))
                .collect(joining(", ")));
  }

  private String part(Part part) throws JsonProcessingException {
    return switch (part) {
      case Paragraph paragraph -> "<p>" + Markup.escape(paragraph.text()) + "</p>\n";
      case Absent absent -> {
        String text = Markup.escape(absent.text()).replaceAll("`([^`]*)`", "<code>$1</code>");
        yield "<p class=\"absent\">" + text + "</p>\n";
      }
      case Table table -> table(table);
      case Section.TableLink link ->
          "<p class=\"absent\">%s %s</p>\n"
              .formatted(Markup.escape(link.reason()), files(link.table().name(), "csv"));
      case Gallery gallery -> gallery(gallery);
      default -> ((Markup) part).html();
    };
  }

  private String table(Table table) {
    return """
        <figure class="table">
        <div class="scroll" tabindex="0" role="region" aria-label="Table: %s and more">
        <table>
        <thead><tr>%s</tr></thead>
        <tbody>
        %s</tbody>
        </table>
        </div>
        <figcaption>%s %s</figcaption>
        </figure>
        """
        .formatted(
            Markup.escape(table.head().get(0)),
            elements("th scope=\"col\"", table.head()),
            table.rows().stream().map(row -> row(row, table.bars())).collect(joining()),
            Markup.escape(table.caption()),
            files(table.name(), "csv"));
  }

  private String row(List<String> row, boolean bars) {
    return "<tr%s>%s%s</tr>\n"
        .formatted(
            row.get(0).startsWith("paper,") ? " class=\"paper\"" : "",
            elements("th scope=\"row\"", List.of(plain(row.get(0)))),
            bars ? bars(row.subList(1, row.size())) : elements("td", row.subList(1, row.size())));
  }

  private static String bars(List<String> cells) {
    ToLongFunction<String> number = cell -> cell.matches("\\d{1,15}") ? Long.parseLong(cell) : 0;
    long whole = Math.max(1, number.applyAsLong(cells.get(0)));
    return cells.stream()
        .map(
            cell ->
                "<td class=\"bar\" style=\"--share: %s%%\">%s</td>"
                    .formatted(100 * number.applyAsLong(cell) / whole, Markup.escape(cell)))
        .collect(joining());
  }

  /** Names the strategy in the heading of a row as the figures do. */
  private String plain(String heading) {
    String label = heading.replaceFirst(", seed -?\\d+$", "");
    return names.getOrDefault(label, label) + heading.substring(label.length());
  }

  /** Links to the files of a figure or a table. {@link StaleFigures} reads these links. */
  private static String files(String name, String... extensions) {
    String path = "figures/" + Markup.escape(name);
    return Stream.of(extensions)
        .map(extension -> "<a href=\"%s.%s\">.%2$s</a>".formatted(path, extension))
        .collect(joining(", ", "<span class=\"files\">" + path, "</span>"));
  }

  private static String elements(String tag, List<String> texts) {
    String name = tag.substring(0, 2);
    return texts.stream()
        .map(text -> "<%s>%s</%s>".formatted(tag, Markup.escape(text), name))
        .collect(joining());
  }

  private String gallery(Gallery gallery) throws JsonProcessingException {
    StringBuilder charts = new StringBuilder();
    for (Figure figure : gallery.figures()) {
      charts.append(figure(figure));
    }
    return """
        <figure class="gallery">
        %s<div class="charts%s">
        %s</div>
        <figcaption>%s</figcaption>
        </figure>
        """
        .formatted(
            gallery.heading().isEmpty()
                ? ""
                : "<h3>" + Markup.escape(gallery.heading()) + "</h3>\n",
            gallery.figures().size() == 1 ? " one" : "",
            charts,
            Markup.escape(gallery.caption()));
  }

  private String figure(Figure figure) throws JsonProcessingException {
    String alternative = Markup.escape(figure.alternative());
    // escape these characters so that the browser cannot parse any of the JSON as HTML
    String json =
        JSON.writeValueAsString(figure)
            .replace("<", "\\u003c")
            .replace(">", "\\u003e")
            .replace("&", "\\u0026");
    return """
        <div class="chart" id="chart-%s">
        <h4>%s</h4>
        <img alt="%s" src="data:image/png;base64,%s"/>
        <div class="drawn" role="img" aria-label="%s" hidden="hidden"></div>
        <script type="application/json">%s</script>
        %s
        </div>
        """
        .formatted(
            figure.name(),
            Markup.escape(figure.title()),
            alternative,
            Base64.getEncoder().encodeToString(pictures.get(figure.name())),
            alternative,
            json,
            files(figure.name(), "pdf", "svg", "png", "csv"));
  }

  /** Loads the Apache ECharts script and checks that it is safe to inline. */
  private static String echarts() throws IOException {
    Properties webjar = new Properties();
    try (InputStream in = open(WEBJAR)) {
      webjar.load(in);
    }
    String script =
        resource(
            "/META-INF/resources/webjars/echarts/%s/dist/echarts.min.js"
                .formatted(webjar.getProperty("version")));
    if (script.contains("</script") || script.contains("<!--")) {
      throw new IOException("ECharts contains text that would end its script element");
    }
    return script;
  }

  /**
   * Reads a text resource and normalizes line endings to LF. Browsers do the same before they
   * compute the hash of a script.
   */
  private static String resource(String name) throws IOException {
    try (InputStream in = open(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .replace("\r\n", "\n")
          .replace('\r', '\n');
    }
  }

  private static InputStream open(String name) throws IOException {
    InputStream in = Page.class.getResourceAsStream(name);
    if (in == null) {
      throw new FileNotFoundException(name + " is not on the class path");
    }
    return in;
  }

  private static String hash(String script) {
    byte[] digest = Sha256.digest().digest(script.getBytes(StandardCharsets.UTF_8));
    return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
  }
}
