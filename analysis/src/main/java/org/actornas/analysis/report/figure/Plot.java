package org.actornas.analysis.report.figure;

import java.awt.Color;
import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.List;
import org.actornas.analysis.report.figure.Drawing.Anchor;
import org.actornas.analysis.report.figure.Drawing.Line;
import org.actornas.analysis.report.figure.Drawing.Mark;
import org.actornas.analysis.report.figure.Drawing.Text;

/**
 * Lays out a figure from top to bottom: the title, the area of the data with its axes, and a
 * legend. The drawing grows with its texts, so they never cover the data.
 */
final class Plot {
  static final int FONT_SIZE = 24;
  static final int LINE_HEIGHT = 30;
  static final int MARGIN = 16;
  private static final int TITLE_SIZE = 27;
  private static final int TICK_LENGTH = 7;
  private static final int LABEL_GAP = 12;
  private static final Color GRID = new Color(0xe3e6ea);

  /** A label at a share of the length of an axis, from the left or from the bottom. */
  record Tick(double share, String label) {}

  /** The texts of an axis. */
  record Labels(String title, List<Tick> ticks) {
    private double widest() {
      return ticks.stream()
          .mapToDouble(tick -> Typeface.width(tick.label, FONT_SIZE))
          .max()
          .orElse(0);
    }
  }

  private final List<Mark> marks = new ArrayList<>();
  private final String title;
  private final int width;
  private final double left;
  private final double right;
  private final double top;
  private final double bottom;
  private double height = MARGIN;

  /**
   * Draws the title and the axes.
   *
   * @param width the width of the whole drawing
   * @param dataHeight the height of the area of the data
   */
  Plot(String title, int width, int dataHeight, Labels horizontal, Labels vertical) {
    this.title = title;
    this.width = width;
    List<String> side = Typeface.lines(vertical.title, FONT_SIZE, dataHeight + 2 * LINE_HEIGHT);
    left =
        Math.min(
            width / 2.0, MARGIN + LINE_HEIGHT * side.size() + 2 * LABEL_GAP + vertical.widest());
    double room = (width - left) / (horizontal.ticks.size() + 1);
    boolean crowded = horizontal.widest() + LABEL_GAP > room;
    right = width - MARGIN - (crowded ? FONT_SIZE : Math.min(horizontal.widest(), 180)) / 2;
    centre(title, TITLE_SIZE);
    top = extend(MARGIN + dataHeight) + MARGIN;
    bottom = top + dataHeight;
    for (int i = 0; i < side.size(); i++) {
      add(
          new Text(
              side.get(i),
              MARGIN + FONT_SIZE + LINE_HEIGHT * i,
              y(0.5),
              FONT_SIZE,
              Anchor.MIDDLE,
              true));
    }
    verticalAxis(vertical);
    horizontalAxis(horizontal, crowded, (int) Math.ceil(FONT_SIZE / room));
  }

  private void verticalAxis(Labels labels) {
    for (Tick tick : labels.ticks) {
      double y = y(tick.share);
      rule(left, y, right, y, GRID);
      rule(left - TICK_LENGTH, y, left, y, Drawing.INK);
      label(tick.label, left - LABEL_GAP, y, Anchor.END);
    }
    rule(left, top, left, bottom, Drawing.INK);
  }

  /** Draws each {@code stride}-th tick. Crowded labels run upwards. */
  private void horizontalAxis(Labels labels, boolean crowded, int stride) {
    double y = extend(2 * LABEL_GAP + (crowded ? labels.widest() : FONT_SIZE - 6)) + LABEL_GAP;
    for (int i = 0; i < labels.ticks.size(); i += stride) {
      Tick tick = labels.ticks.get(i);
      double x = x(tick.share);
      rule(x, bottom, x, bottom + TICK_LENGTH, Drawing.INK);
      if (crowded) {
        add(new Text(tick.label, x + FONT_SIZE / 3.0, y, FONT_SIZE, Anchor.END, true));
      } else {
        label(tick.label, x, y + FONT_SIZE / 2.0, Anchor.MIDDLE);
      }
    }
    rule(left, bottom, right, bottom, Drawing.INK);
    centre(labels.title, FONT_SIZE);
    height += LABEL_GAP;
  }

  private void rule(double x1, double y1, double x2, double y2, Color colour) {
    add(new Line(new Line2D.Double(x1, y1, x2, y2), colour, 1.5, false));
  }

  private void centre(String text, int size) {
    for (String line : Typeface.lines(text, size, right - left)) {
      add(new Text(line, x(0.5), extend(1.25 * size) + size, size, Anchor.MIDDLE, false));
    }
  }

  /** Adds a horizontal text whose middle is at the height y. */
  void label(String text, double x, double y, Anchor anchor) {
    add(new Text(text, x, y + FONT_SIZE / 3.0, FONT_SIZE, anchor, false));
  }

  void add(Mark mark) {
    marks.add(mark);
  }

  /** The position of a share of the horizontal axis. */
  double x(double share) {
    return left + share * (right - left);
  }

  /** The position of a share of the vertical axis. */
  double y(double share) {
    return bottom - share * (bottom - top);
  }

  /** Adds room at the bottom, and returns the position of its upper edge. */
  double extend(double room) {
    height += room;
    return height - room;
  }

  Drawing drawing() {
    return new Drawing(title, width, (int) height + MARGIN, List.copyOf(marks));
  }
}
