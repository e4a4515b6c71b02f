package org.actornas.languagemodel.training;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.work.Report;

/** What the finals may decide about a model, besides its wiring. */
public enum Choice {
  NODES,
  EMBEDDING_SIZE,
  LEARNING_RATE,
  DROPOUT;

  /** The name of its number in the settings and the report of a finalist. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  Optional<Double> in(Map<String, Double> numbers) {
    return Optional.ofNullable(numbers.get(key()));
  }

  /** Returns this setting with a value, without the digits that a float gains as a double. */
  public Report.NamedNumber at(double value) {
    return new Report.NamedNumber(
        key(), new BigDecimal(value).round(new MathContext(6)).doubleValue());
  }
}
