package org.actornas.programs.trial;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.actornas.protocol.work.Report;

/** Finds a search without objectives that would minimize a loss beside a validation loss. */
public final class ValidationLoss {
  private static final Pattern NAME =
      Pattern.compile("(?i)(val|valid|validation|eval|dev|test)[-_/. ]?loss");

  private ValidationLoss() {}

  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Returns the reason to reject a result that counts by its loss, but also has another one. */
  static Optional<String> beside(Report result, Scoring scoring) {
    double loss = result.number(Scoring.LOSS);
    if (scoring.named() || loss != -result.reward()) {
      return Optional.empty();
    }
    return result.numbersByName().entrySet().stream()
        .filter(other -> isName(other.getKey()) && other.getValue() != loss)
        .findFirst()
        .map(other -> reason(loss, other));
  }

  /** Explains the choice between two losses. */
  public static String reason(double loss, Map.Entry<String, Double> other) {
    return """
        the loss is ambiguous, because the trial gave both of these:
          loss %s
          %s %s
        Name the one to minimize, as in objectives = [{ name = "%2$s", goal = min }]\
        """
        .formatted(loss, other.getKey(), other.getValue());
  }
}
