package org.actornas.analysis.report.figure;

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

  /** Lays out the figure for its PNG, SVG and PDF files. */
  Drawing drawing();

  /** The numbers at full precision. */
  String csv();
}
