/** The tuner beside Optuna. */
@NullMarked
package org.actornas.benchmarks.tuning;

import org.jspecify.annotations.NullMarked;
