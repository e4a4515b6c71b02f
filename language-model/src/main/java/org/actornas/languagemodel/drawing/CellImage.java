package org.actornas.languagemodel.drawing;

import com.github.weisj.jsvg.SVGDocument;
import com.github.weisj.jsvg.parser.LoaderContext;
import com.github.weisj.jsvg.parser.SVGLoader;
import com.github.weisj.jsvg.renderer.NullPlatformSupport;
import com.github.weisj.jsvg.view.ViewBox;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import org.actornas.languagemodel.form.RecurrentCell;

/** Rasterizes the drawing from {@link CellSvg}. */
public final class CellImage {
  private CellImage() {}

  /**
   * Draws a cell.
   *
   * @return empty if this machine has no fonts, or no library to draw them
   */
  public static Optional<BufferedImage> draw(RecurrentCell cell) {
    try {
      return Optional.of(pixels(CellSvg.draw(cell)));
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (Error e) {
      // without fonts, Java throws errors of several classes, including plain Error
      return Optional.empty();
    }
  }

  /**
   * Rasterizes an SVG document. Synchronized because all documents share a cache of fonts that is
   * not thread-safe.
   */
  private static synchronized BufferedImage pixels(String svg) {
    SVGDocument document =
        Objects.requireNonNull(
            new SVGLoader()
                .load(
                    new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)),
                    null,
                    LoaderContext.createDefault()));
    ViewBox size = new ViewBox(document.size());
    BufferedImage image =
        new BufferedImage((int) size.width, (int) size.height, BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = image.createGraphics();
    try {
      graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
      graphics.setRenderingHint(
          RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
      document.renderWithPlatform(NullPlatformSupport.INSTANCE, graphics, size);
    } finally {
      graphics.dispose();
    }
    return image;
  }
}
