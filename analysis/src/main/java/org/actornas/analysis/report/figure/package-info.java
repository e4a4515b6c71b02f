/** Charts as PNG, SVG, PDF and CSV, and as data for the page's script. */
@NullMarked
package org.actornas.analysis.report.figure;

import org.jspecify.annotations.NullMarked;
