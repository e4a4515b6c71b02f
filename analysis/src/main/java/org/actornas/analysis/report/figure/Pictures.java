package org.actornas.analysis.report.figure;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Locale;
import javax.imageio.ImageIO;
import org.knowm.xchart.BitmapEncoder;
import org.knowm.xchart.internal.chartpart.IChart;
import org.knowm.xchart.style.AxesChartStyler;
import org.knowm.xchart.style.Styler.LegendLayout;
import org.knowm.xchart.style.Styler.LegendPosition;

/**
 * The common style of all pictures. They are rendered at about twice their display size, so that
 * they print sharply.
 */
final class Pictures {
  private static final String FONT = Font.SANS_SERIF;
  private static final Color INK = new Color(0x222222);
  private static final Color SOFT_INK = new Color(0x555555);
  private static final Color LINE = new Color(0xe3e6ea);

  private Pictures() {}

  static byte[] png(IChart chart) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(BitmapEncoder.getBufferedImage(chart), "png", bytes);
    return bytes.toByteArray();
  }

  static void style(AxesChartStyler styler) {
    styler.setLocale(Locale.ROOT);
    styler.setChartBackgroundColor(Color.WHITE);
    styler.setPlotBackgroundColor(Color.WHITE);
    styler.setPlotBorderVisible(false);
    styler.setPlotGridVerticalLinesVisible(false);
    styler.setPlotGridLinesColor(LINE);
    styler.setPlotGridLinesStroke(new BasicStroke(2));
    styler.setPlotContentSize(0.97);
    styler.setChartFontColor(INK);
    styler.setChartTitleFont(new Font(FONT, Font.BOLD, 22));
    styler.setChartTitleBoxVisible(false);
    styler.setChartTitlePadding(14);
    styler.setAxisTitleFont(new Font(FONT, Font.PLAIN, 19));
    styler.setAxisTickLabelsFont(new Font(FONT, Font.PLAIN, 18));
    styler.setAxisTickLabelsColor(SOFT_INK);
    styler.setAxisTickMarksColor(SOFT_INK);
    styler.setLegendFont(new Font(FONT, Font.PLAIN, 18));
    styler.setLegendBorderColor(Color.WHITE);
    styler.setLegendPosition(LegendPosition.OutsideS);
    styler.setLegendLayout(LegendLayout.Vertical);
    styler.setLegendSeriesLineLength(36);
    styler.setMarkerSize(12);
    styler.setChartPadding(20);
    styler.setAntiAlias(true);
  }
}
