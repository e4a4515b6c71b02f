package org.actornas.protocol.architecture;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A choice that is kept as its JSON text: null, a list, an object, or a number that Java would
 * print in another way, such as {@code 3.10} or {@code 1e-3}.
 *
 * @param text valid JSON on one line. Jackson writes it unchanged
 */
public record JsonLiteral(@JsonValue @JsonRawValue String text) {
  @Override
  public String toString() {
    return text;
  }
}
