package org.actornas.protocol.architecture;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * A choice that is kept as its JSON text: null, a list, an object, or a number that Java would
 * print in another way, such as {@code 3.10} or {@code 1e-3}.
 *
 * @param text valid JSON on one line. Jackson writes it unchanged
 */
public record JsonLiteral(@JsonValue @JsonRawValue String text) {
  /** The value of any choice; empty unless it is a finite number. */
  public static Optional<BigDecimal> number(Object choice) {
    return (choice instanceof Number || choice instanceof JsonLiteral)
            && choice.toString().matches("-?\\d+(\\.\\d+)?([eE][+-]?\\d{1,4})?")
        ? Optional.of(new BigDecimal(choice.toString()))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return text;
  }
}
