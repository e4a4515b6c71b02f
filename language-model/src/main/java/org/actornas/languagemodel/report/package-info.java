/**
 * What the recurrent cell adds to the report: its drawing, its distances and the paper's numbers.
 */
@NullMarked
package org.actornas.languagemodel.report;

import org.jspecify.annotations.NullMarked;
