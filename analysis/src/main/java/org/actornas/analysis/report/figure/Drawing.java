package org.actornas.analysis.report.figure;

import java.awt.Color;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.io.IOException;
import java.util.List;

/**
 * A figure that is laid out once for all file formats. Lengths are in pixels of the PNG file, from
 * its upper left corner.
 *
 * @param marks what to paint on a white background, from back to front
 */
public record Drawing(String title, int width, int height, List<Mark> marks) {
  /** The size of a pixel in a vector file. A chart is then as wide as the text of a paper. */
  static final float POINTS_PER_PIXEL = 0.4f;

  /** The length of a dash, and of the gap after it. */
  static final float DASH = 8;

  static final Color INK = new Color(0x222222);

  public sealed interface Mark permits Area, Line, Text {}

  record Area(Shape shape, Color colour) implements Mark {}

  record Line(Shape shape, Color colour, double width, boolean dashed) implements Mark {}

  /** The part of a text that lies at its position. */
  enum Anchor {
    START,
    MIDDLE,
    END
  }

  /**
   * One line of text, with (x, y) on its baseline.
   *
   * @param vertical whether it runs upwards
   */
  record Text(String text, double x, double y, int size, Anchor anchor, boolean vertical)
      implements Mark {
    Text {
      text = Typeface.printable(text);
    }

    /** Moves a text that begins at the origin to its place. */
    AffineTransform placement() {
      AffineTransform placement = AffineTransform.getTranslateInstance(x, y);
      placement.quadrantRotate(vertical ? -1 : 0);
      double before =
          switch (anchor) {
            case START -> 0;
            case MIDDLE -> 0.5;
            case END -> 1;
          };
      placement.translate(-before * Typeface.width(text, size), 0);
      return placement;
    }

    Area outline() {
      return new Area(placement().createTransformedShape(Typeface.outline(text, size)), INK);
    }
  }

  public byte[] png() throws IOException {
    return PngFormat.of(this);
  }

  public String svg() {
    return SvgFormat.of(this);
  }

  public byte[] pdf() throws IOException {
    return PdfFormat.of(this);
  }
}
