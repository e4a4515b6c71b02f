package org.actornas.analysis.report.figure;

import com.fasterxml.jackson.annotation.JsonValue;
import java.awt.Color;
import java.awt.Polygon;
import java.awt.Rectangle;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;

/**
 * The style of a series.
 *
 * @param colour the colour in the form {@code #rrggbb}
 * @param width the width of the line, in CSS pixels
 * @param opacity the opacity of the line, 0 to 1
 * @param marker the shape of points, so that readers can tell series apart without colour
 */
public record Look(String colour, boolean dashed, double width, double opacity, Marker marker) {

  public enum Marker {
    CIRCLE("circle"),
    TRIANGLE("triangle"),
    SQUARE("rect"),
    DIAMOND("diamond");

    private final String symbol;

    Marker(String symbol) {
      this.symbol = symbol;
    }

    /** The ECharts symbol name. */
    @JsonValue
    String symbol() {
      return symbol;
    }

    /** The shape around a point of a {@link Drawing}. */
    Shape at(double x, double y) {
      Shape shape =
          switch (this) {
            case CIRCLE -> new Ellipse2D.Double(-6, -6, 12, 12);
            case TRIANGLE -> new Polygon(new int[] {0, 7, -7}, new int[] {-8, 5, 5}, 3);
            case SQUARE -> new Rectangle(-5, -5, 10, 10);
            case DIAMOND -> new Polygon(new int[] {0, 7, 0, -7}, new int[] {-7, 0, 7, 0}, 4);
          };
      return AffineTransform.getTranslateInstance(x, y).createTransformedShape(shape);
    }
  }

  public static Look solid(String colour, Marker marker) {
    return new Look(colour, false, 2, 1, marker);
  }

  public Look dashes() {
    return new Look(colour, true, width, opacity, marker);
  }

  /** Returns a thin, translucent line style, for figures with a line for each architecture. */
  public Look oneOfMany() {
    return new Look(colour, dashed, 1, 0.3, marker);
  }

  Color color(double alpha) {
    Color opaque = Color.decode(colour);
    return new Color(
        opaque.getRed(), opaque.getGreen(), opaque.getBlue(), (int) Math.round(255 * alpha));
  }
}
