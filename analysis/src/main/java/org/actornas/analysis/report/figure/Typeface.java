package org.actornas.analysis.report.figure;

import static java.util.Objects.requireNonNull;

import java.awt.Font;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.font.TextLayout;
import java.awt.geom.AffineTransform;
import java.awt.geom.Path2D;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;

/**
 * The font of all figures: Liberation Sans, which comes with PDFBox and has the widths of Arial and
 * Helvetica. Only a text with other characters, such as Chinese ones, uses the machine's fonts.
 */
final class Typeface {
  private static final String FILE = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]");

  /** The room for a text, in its widths, because a viewer of SVG may take a wider font. */
  static final double SLACK = 1.12;

  /** Not thread-safe, so the methods that read it are synchronized. */
  private static final TrueTypeFont FONT = read();

  private Typeface() {}

  static TrueTypeFont read() {
    try (InputStream in = requireNonNull(Typeface.class.getResourceAsStream(FILE), FILE)) {
      TrueTypeFont font = new TTFParser().parse(new RandomAccessReadBuffer(in.readAllBytes()));
      font.setEnableGsub(false); // ligatures would change the widths
      return font;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces line breaks, and the characters that XML forbids, with spaces. */
  static String printable(String text) {
    return UNPRINTABLE.matcher(text).replaceAll(" ");
  }

  /** Whether the font has all characters of a text. */
  static boolean covers(String text) {
    return text.codePoints().allMatch(character -> glyph(character) != 0);
  }

  /** Returns the number of a character's glyph, or 0 for the box that stands for a missing one. */
  private static synchronized int glyph(int character) {
    try {
      return FONT.getUnicodeCmapLookup().getGlyphId(character);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static synchronized double advance(int character) {
    try {
      return (double) FONT.getAdvanceWidth(glyph(character)) / FONT.getUnitsPerEm();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static double width(String text, int size) {
    return fallback(text, size)
        .map(layout -> (double) layout.getAdvance())
        .orElseGet(() -> size * text.codePoints().mapToDouble(Typeface::advance).sum());
  }

  /** Returns the shape of a text whose baseline begins at the origin. */
  static Shape outline(String text, int size) {
    return fallback(text, size)
        .map(layout -> layout.getOutline(null))
        .orElseGet(() -> glyphs(text, size));
  }

  private static synchronized Shape glyphs(String text, int size) {
    try {
      Path2D all = new Path2D.Double();
      double scale = (double) size / FONT.getUnitsPerEm();
      double x = 0;
      for (int character : text.codePoints().toArray()) {
        Shape one = FONT.getGlyph().getGlyph(glyph(character)).getPath();
        all.append(one.getPathIterator(new AffineTransform(scale, 0, 0, -scale, x, 0)), false);
        x += size * advance(character);
      }
      return all;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lays out a text in the machine's fonts; empty if that is unnecessary or impossible. */
  private static Optional<TextLayout> fallback(String text, int size) {
    if (covers(text)) {
      return Optional.empty();
    }
    try {
      Font font = new Font(Font.SANS_SERIF, Font.PLAIN, size);
      return Optional.of(new TextLayout(text, font, new FontRenderContext(null, true, true)));
    } catch (RuntimeException | Error e) {
      // without fonts, Java throws errors of several classes, including plain Error
      return Optional.empty();
    }
  }

  /** Breaks a text into lines of at most this width, at spaces if possible. */
  static List<String> lines(String text, int size, double most) {
    List<String> lines = new ArrayList<>();
    String line = "";
    for (int character : printable(text).codePoints().toArray()) {
      String next = Character.toString(character);
      if (SLACK * width(line + next, size) > most) {
        int end = line.contains(" ") ? line.lastIndexOf(' ') : line.length();
        lines.add(line.substring(0, end));
        line = line.substring(end).stripLeading();
      }
      line += next;
    }
    lines.add(line);
    return lines;
  }
}
