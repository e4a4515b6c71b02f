package org.actornas.controller.team;

/**
 * The settings of the teams.
 *
 * @param most the most workers of a team
 * @param averagesGradients whether they average their gradients at every step, if that pays
 * @param period the steps between two averages of their weights; 0 to follow the shared training
 */
public record TeamRules(int most, boolean averagesGradients, int period) {}
