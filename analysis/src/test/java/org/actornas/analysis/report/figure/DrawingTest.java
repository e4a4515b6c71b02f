package org.actornas.analysis.report.figure;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;
import org.actornas.analysis.report.figure.Drawing.Text;
import org.actornas.analysis.report.figure.Series.Point;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xml.sax.InputSource;

class DrawingTest {

  private static Drawing lines(Axis x, List<String> names, double from, double to) {
    Look look = Look.solid("#0072b2", Look.Marker.CIRCLE);
    List<Series> series =
        names.stream()
            .map(name -> Series.mean(name, look, Stream.of(Point.at(0, from), Point.at(1, to))))
            .toList();
    return new XyFigure("f", names.get(0), "", x, Axis.logarithmic(names.get(0)), series).drawing();
  }

  private static List<Text> texts(Drawing drawing) {
    return drawing.marks().stream().filter(Text.class::isInstance).map(Text.class::cast).toList();
  }

  @Test
  void a_users_text_stays_text_in_the_vector_files() throws Exception {
    String name = "<b>Größe</b> & (τ) 5%s \\ $x$";
    Drawing drawing = lines(Axis.linear("x"), List.of(name, "精度\u0001"), 1, 2);

    var svg =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(drawing.svg())));
    assertThat(svg.getDocumentElement().getTextContent()).contains(name, "精度");
    try (PDDocument pdf = Loader.loadPDF(drawing.pdf())) {
      assertThat(new PDFTextStripper().getText(pdf)).contains(name);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5})
  void eleven_names_are_all_shown_and_no_texts_overlap(int settings) {
    List<String> names =
        IntStream.range(0, 11)
            .mapToObj(i -> "enas-" + i + " policy.temperature = 5".repeat(settings))
            .toList();
    Drawing drawing =
        lines(Axis.of("decision", List.of("a".repeat(40), "b".repeat(40))), names, 1, 2);

    assertThat(String.join(" ", texts(drawing).stream().map(Text::text).toList())).contains(names);
    List<Rectangle2D> boxes =
        texts(drawing).stream().map(text -> text.outline().shape().getBounds2D()).toList();
    assertThat(boxes)
        .allMatch(new Rectangle2D.Double(0, 0, drawing.width(), drawing.height())::contains)
        .allMatch(box -> boxes.stream().filter(box::intersects).count() == 1);
  }

  @ParameterizedTest
  @CsvSource({
    "21, 99, 20 40 60 80 100",
    "-0.29, 0.1, −0.3 −0.2 −0.1 0 0.1",
    "0.3, 0.30000000000000004, 0.2 0.3 0.4",
    "1e-7, 3e-7, 1e−7 1.5e−7 2e−7 2.5e−7 3e−7",
    "30, 4000, 10 100 1000 10000",
    "1, 1.7e308, 1 1e31 1e62 1e93 1e124 1e155 1e186 1e217 1e248 1e279"
  })
  void ticks_are_round(double from, double to, String ticks) {
    assertThat(texts(lines(Axis.linear("x"), List.of("y"), from, to)))
        .filteredOn(text -> text.anchor() == Drawing.Anchor.END)
        .map(Text::text)
        .containsExactly(ticks.split(" "));
  }

  @Test
  void a_heat_map_has_round_ticks() {
    Drawing map =
        new HeatMapFigure("f", "enas", "", "neuron", "cell", new double[99][100], 0.7).drawing();

    assertThat(String.join(" ", texts(map).stream().map(Text::text).toList()))
        .isEqualTo("enas cell 20 40 60 80 20 40 60 80 100 neuron −0.7 0 0.7");
  }

  @Test
  void the_first_row_of_a_heat_map_is_at_the_top_of_the_png_and_of_the_pdf() throws IOException {
    Drawing map =
        new HeatMapFigure("f", "enas", "", "neuron", "cell", new double[][] {{1, 0}, {-1, 0}}, 1)
            .drawing();

    try (PDDocument pdf = Loader.loadPDF(map.pdf())) {
      for (BufferedImage image :
          List.of(
              ImageIO.read(new ByteArrayInputStream(map.png())),
              new PDFRenderer(pdf).renderImage(0, 1 / Drawing.POINTS_PER_PIXEL))) {
        assertThat(List.of(image.getRGB(200, 200), image.getRGB(600, 200), image.getRGB(200, 500)))
            .containsExactly(0xff67001f, 0xfff7f7f7, 0xff053061);
      }
    }
  }
}
