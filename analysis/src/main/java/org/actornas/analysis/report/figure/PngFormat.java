package org.actornas.analysis.report.figure;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import org.actornas.analysis.report.figure.Drawing.Area;
import org.actornas.analysis.report.figure.Drawing.Line;
import org.actornas.analysis.report.figure.Drawing.Mark;
import org.actornas.analysis.report.figure.Drawing.Text;

/** Writes a drawing as a PNG file. */
final class PngFormat {
  private PngFormat() {}

  static byte[] of(Drawing drawing) throws IOException {
    BufferedImage image =
        new BufferedImage(drawing.width(), drawing.height(), BufferedImage.TYPE_3BYTE_BGR);
    Graphics2D graphics = image.createGraphics();
    graphics.setBackground(Color.WHITE);
    graphics.clearRect(0, 0, drawing.width(), drawing.height());
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
    for (Mark mark : drawing.marks()) {
      if (mark instanceof Line line) {
        float[] dashes = line.dashed() ? new float[] {Drawing.DASH, Drawing.DASH} : null;
        graphics.setStroke(
            new BasicStroke(
                (float) line.width(), BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, dashes, 0));
        graphics.setColor(line.colour());
        graphics.draw(line.shape());
      } else {
        Area area = mark instanceof Text text ? text.outline() : (Area) mark;
        graphics.setColor(area.colour());
        graphics.fill(area.shape());
      }
    }
    graphics.dispose();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image, "png", bytes);
    return bytes.toByteArray();
  }
}
