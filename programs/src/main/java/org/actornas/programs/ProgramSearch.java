package org.actornas.programs;

import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.plan.SearchSettings;

/**
 * What the user has written about a search in which a program computes.
 *
 * @param goals replaces the problem's own objectives by the user's, if there are any
 * @param identity returns the settings that determine the rewards, by name
 */
public record ProgramSearch(
    SearchSpace space,
    UnaryOperator<Objectives> goals,
    SearchSettings schedule,
    Supplier<Map<String, String>> identity,
    CodeVersion code) {}
