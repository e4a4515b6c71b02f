package org.actornas.analysis.report.figure;

import java.awt.Color;
import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.util.HexFormat;
import java.util.Locale;
import org.actornas.analysis.report.figure.Drawing.Area;
import org.actornas.analysis.report.figure.Drawing.Line;
import org.actornas.analysis.report.figure.Drawing.Mark;
import org.actornas.analysis.report.figure.Drawing.Text;

/** Writes a drawing as an SVG file, whose texts can be edited. */
final class SvgFormat {
  /** The command of each kind of segment of a {@link PathIterator}. */
  private static final String COMMANDS = "MLQCZ";

  private static final int[] COORDINATES = {2, 2, 4, 6, 0};

  private SvgFormat() {}

  static String of(Drawing drawing) {
    StringBuilder svg =
        new StringBuilder(
            """
        <svg xmlns="http://www.w3.org/2000/svg" width="%spt" height="%spt" viewBox="0 0 %s %s" \
        font-family="Helvetica,Arial,'Liberation Sans',sans-serif" stroke-linejoin="round"%s>
        <title>%s</title>
        <rect width="100%%" height="100%%" fill="#ffffff"/>
        """
                .formatted(
                    rounded(drawing.width() * Drawing.POINTS_PER_PIXEL),
                    rounded(drawing.height() * Drawing.POINTS_PER_PIXEL),
                    drawing.width(),
                    drawing.height(),
                    paint("fill", Drawing.INK),
                    escaped(Typeface.printable(drawing.title()))));
    drawing.marks().forEach(mark -> svg.append(element(mark)).append('\n'));
    return svg.append("</svg>\n").toString();
  }

  private static String element(Mark mark) {
    if (mark instanceof Area area) {
      return "<path d=\"" + path(area.shape()) + "\"" + paint("fill", area.colour()) + "/>";
    } else if (mark instanceof Line line) {
      return "<path d=\"%s\" fill=\"none\"%s stroke-width=\"%s\"%s/>"
          .formatted(
              path(line.shape()),
              paint("stroke", line.colour()),
              line.width(),
              line.dashed() ? " stroke-dasharray=\"" + Drawing.DASH + "\"" : "");
    }
    Text text = (Text) mark;
    return "<text transform=\"translate(%s %s)%s\" font-size=\"%s\" text-anchor=\"%s\">%s</text>"
        .formatted(
            rounded(text.x()),
            rounded(text.y()),
            text.vertical() ? " rotate(-90)" : "",
            text.size(),
            text.anchor().name().toLowerCase(Locale.ROOT),
            escaped(text.text()));
  }

  private static String paint(String attribute, Color colour) {
    String opaque =
        " " + attribute + "=\"#" + HexFormat.of().toHexDigits(colour.getRGB(), 6) + "\"";
    return colour.getAlpha() == 255
        ? opaque
        : opaque + " " + attribute + "-opacity=\"" + rounded(colour.getAlpha() / 255.0) + "\"";
  }

  private static String path(Shape shape) {
    StringBuilder path = new StringBuilder();
    double[] at = new double[6];
    for (PathIterator segments = shape.getPathIterator(null); !segments.isDone(); segments.next()) {
      int kind = segments.currentSegment(at);
      path.append(COMMANDS.charAt(kind));
      for (int i = 0; i < COORDINATES[kind]; i++) {
        path.append(i == 0 ? "" : " ").append(rounded(at[i]));
      }
    }
    return path.toString();
  }

  private static double rounded(double value) {
    return Math.rint(100 * value) / 100;
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
