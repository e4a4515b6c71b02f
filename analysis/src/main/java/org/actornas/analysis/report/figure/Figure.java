package org.actornas.analysis.report.figure;

import java.io.IOException;

/**
 * A figure of the report. It is embedded in the page as JSON, and report.js renders it as an
 * interactive chart. The picture and the CSV show the same numbers.
 */
public sealed interface Figure permits XyFigure, HeatMapFigure {

  /**
   * The name of the figure's files, without extension. It has lower-case letters, digits and
   * hyphens.
   */
  String name();

  String title();

  /** Describes the figure for readers who can't see it. */
  String alternative();

  /** Renders the figure at twice its display size. */
  byte[] png() throws IOException;

  /** The numbers at full precision. */
  String csv();
}
