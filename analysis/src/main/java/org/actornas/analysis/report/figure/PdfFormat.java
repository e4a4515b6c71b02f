package org.actornas.analysis.report.figure;

import java.awt.Color;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.PathIterator;
import java.awt.geom.Rectangle2D;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.actornas.analysis.report.figure.Drawing.Area;
import org.actornas.analysis.report.figure.Drawing.Line;
import org.actornas.analysis.report.figure.Drawing.Mark;
import org.actornas.analysis.report.figure.Drawing.Text;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.graphics.state.PDExtendedGraphicsState;
import org.apache.pdfbox.util.Matrix;

/** Writes a drawing as a PDF file with an embedded font, as publishers require. */
final class PdfFormat {
  /** The most pixels by which a curve differs from the straight lines that replace it. */
  private static final double FLATNESS = 0.05;

  private final PDPageContentStream content;
  private final PDFont font;
  private int alpha = 255;

  private PdfFormat(PDPageContentStream content, PDFont font) {
    this.content = content;
    this.font = font;
  }

  static byte[] of(Drawing drawing) throws IOException {
    float scale = Drawing.POINTS_PER_PIXEL;
    PDPage page = new PDPage(new PDRectangle(scale * drawing.width(), scale * drawing.height()));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TrueTypeFont font = Typeface.read();
        PDDocument document = new PDDocument()) {
      document.setDocumentId(0L); // the default is the time
      document.getDocumentInformation().setTitle(drawing.title());
      document.addPage(page);
      try (PDPageContentStream content = new PDPageContentStream(document, page)) {
        content.transform(new Matrix(scale, 0, 0, -scale, 0, scale * drawing.height()));
        content.setLineJoinStyle(1); // round
        PdfFormat pdf = new PdfFormat(content, PDType0Font.load(document, font, true));
        for (Mark mark : drawing.marks()) {
          pdf.paint(mark);
        }
      }
      // compressed objects would raise the version to 1.6, of which pdfLaTeX warns
      document.save(bytes, CompressParameters.NO_COMPRESSION);
    }
    return bytes.toByteArray();
  }

  private void paint(Mark mark) throws IOException {
    if (mark instanceof Line line) {
      opacity(line.colour());
      content.setStrokingColor(line.colour());
      content.setLineWidth((float) line.width());
      content.setLineDashPattern(line.dashed() ? new float[] {Drawing.DASH} : new float[0], 0);
      path(line.shape());
      content.stroke();
    } else if (mark instanceof Text text && Typeface.covers(text.text())) {
      AffineTransform placement = text.placement();
      placement.scale(1, -1);
      opacity(Drawing.INK);
      content.setNonStrokingColor(Drawing.INK);
      content.beginText();
      content.setFont(font, text.size());
      content.setTextMatrix(new Matrix(placement));
      content.showText(text.text());
      content.endText();
    } else {
      Area area = mark instanceof Text foreign ? foreign.outline() : (Area) mark;
      opacity(area.colour());
      content.setNonStrokingColor(area.colour());
      path(area.shape());
      content.fill();
    }
  }

  private void opacity(Color colour) throws IOException {
    if (colour.getAlpha() != alpha) {
      alpha = colour.getAlpha();
      PDExtendedGraphicsState state = new PDExtendedGraphicsState();
      state.setStrokingAlphaConstant(alpha / 255f);
      state.setNonStrokingAlphaConstant(alpha / 255f);
      content.setGraphicsStateParameters(state);
    }
  }

  private void path(Shape shape) throws IOException {
    if (shape instanceof Rectangle2D box) { // much shorter, and a heat map has thousands
      content.addRect(
          (float) box.getX(), (float) box.getY(), (float) box.getWidth(), (float) box.getHeight());
      return;
    }
    float[] at = new float[6];
    for (PathIterator path = shape.getPathIterator(null, FLATNESS); !path.isDone(); path.next()) {
      switch (path.currentSegment(at)) {
        case PathIterator.SEG_MOVETO -> content.moveTo(at[0], at[1]);
        case PathIterator.SEG_LINETO -> content.lineTo(at[0], at[1]);
        default -> content.closePath();
      }
    }
  }
}
