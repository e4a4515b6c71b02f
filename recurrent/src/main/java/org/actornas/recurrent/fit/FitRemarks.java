package org.actornas.recurrent.fit;

import java.util.List;
import java.util.Optional;

/**
 * What a recipe tells the user about its {@link Fit}.
 *
 * @param precision the words before the number of parameters, such as "at most"
 * @param hint a sentence that ends the line on the model
 * @param lines further lines
 */
public record FitRemarks(String precision, Optional<String> hint, List<String> lines) {}
