/** The Gaussian process that predicts results and explains them. */
@NullMarked
package org.actornas.analysis.gaussian;

import org.jspecify.annotations.NullMarked;
