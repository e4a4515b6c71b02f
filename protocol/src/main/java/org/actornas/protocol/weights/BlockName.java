package org.actornas.protocol.weights;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.regex.Pattern;

/** The name of a block of the shared weights. Each block has its own version. */
public record BlockName(@JsonValue String text) implements Comparable<BlockName> {
  private static final Pattern VALID = Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]{1,255}");

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public BlockName {
    if (!VALID.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a block's name, which has 1 to 255 printable characters");
    }
  }

  @Override
  public int compareTo(BlockName other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
