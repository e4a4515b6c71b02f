package org.actornas.languagemodel.fit;

/**
 * What a recipe tells the user about its {@link Fit}.
 *
 * @param precision the words before the number of parameters, such as "at most"
 * @param lines what follows the line on the model
 */
public record FitRemarks(String precision, FirstLines lines) {}
