package org.actornas.strategies.proposal;

import java.util.function.Predicate;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.work.Report;

/**
 * The settings of a search that tries each architecture in one step only.
 *
 * @param repeats how often this step evaluates the architecture
 * @param random the run's generator
 * @param isOutdated whether the settings have changed so that a failure may not occur again
 */
public record Distinct(
    SearchSpace space,
    int repeats,
    CounterRandom random,
    Predicate<Report> isOutdated,
    Replacement replacement) {}
