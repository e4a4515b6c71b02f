package org.actornas.languagemodel.drawing;

import java.util.Arrays;
import java.util.Locale;

/** An SVG document that is being written. Element ids begin with its own id. */
final class Svg {
  static final String INK = "#222222";
  static final String EDGE = "#555555";

  private final String id;
  private final StringBuilder text = new StringBuilder();

  Svg(String id) {
    this.id = id;
  }

  /** Writes the head of the document, and a white background. */
  void begin(double width, double height, String title, String description) {
    add(
        """
        <svg xmlns="http://www.w3.org/2000/svg" version="1.1" width="%s" height="%s" \
        viewBox="0 0 %s %s" role="img" aria-labelledby="%s-title %s-description" \
        font-family="Helvetica,Arial,'Liberation Sans',sans-serif" font-size="13" fill="%s">
        """,
        width, height, width, height, id, id, INK);
    add("<title id=\"%s-title\">%s</title>\n", id, title);
    add("<desc id=\"%s-description\">%s</desc>\n", id, description);
    add(
        """
        <defs><marker id="%s-arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" \
        markerHeight="7" orient="auto"><path d="M0,0.5 L8,4 L0,7.5 z" fill="%s"/></marker></defs>
        <rect width="%s" height="%s" fill="#ffffff"/>
        """,
        id, EDGE, width, height);
  }

  /** Draws an arrow along a path, whose numbers are given as for {@link #add}. */
  void arrow(String path, Object... values) {
    add("<path d=\"" + path, values);
    add(
        "\" fill=\"none\" stroke=\"%s\" stroke-width=\"1.6\" marker-end=\"url(#%s-arrow)\"/>\n",
        EDGE, id);
  }

  void box(double centreX, double centreY, int width, int height, Palette colours) {
    add(
        "<rect x=\"%s\" y=\"%s\" width=\"%d\" height=\"%d\" rx=\"8\" fill=\"%s\" stroke=\"%s\""
            + " stroke-width=\"1.6\"/>\n",
        centreX - width / 2.0,
        centreY - height / 2.0,
        width,
        height,
        colours.fill(),
        colours.stroke());
  }

  void text(double centreX, double centreY, String content) {
    add(
        "<text x=\"%s\" y=\"%s\" text-anchor=\"middle\">%s</text>\n",
        centreX, centreY + 4.5, content);
  }

  /** Appends formatted text. Doubles get at most one decimal. */
  void add(String format, Object... values) {
    Object[] shown =
        Arrays.stream(values)
            .map(value -> value instanceof Double number ? number(number) : value)
            .toArray();
    text.append(String.format(Locale.ROOT, format, shown));
  }

  private static String number(double value) {
    String text = String.format(Locale.ROOT, "%.1f", value);
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  String end() {
    return text.append("</svg>\n").toString();
  }
}
