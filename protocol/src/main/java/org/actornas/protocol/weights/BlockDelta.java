package org.actornas.protocol.weights;

import java.util.Arrays;

/**
 * The change that training made to a block.
 *
 * @param baseVersion the version that training started from
 * @param values the trained values minus the base values, row-major. In a round, they are
 *     {@linkplain Bfloat16 packed}
 * @param columns the length of a row; 0 if the store knows the sizes of its blocks
 * @param compressed whether the values have {@linkplain Int4Quantizer 4 bits} instead
 */
@SuppressWarnings("ArrayRecordComponent") // the array never changes once it is in a delta
public record BlockDelta(
    BlockName name, long baseVersion, float[] values, int columns, boolean compressed) {
  /** The name under which a team averages the gradient of its whole model. */
  public static final BlockName GRADIENT = new BlockName("nas:gradient");

  private static final String NOTE = "nas:note:";

  public BlockDelta(BlockName name, long baseVersion, float[] values, int columns) {
    this(name, baseVersion, values, columns, false);
  }

  public BlockDelta(BlockName name, long baseVersion, float[] values) {
    this(name, baseVersion, values, 0);
  }

  /**
   * Returns {@code base + scale * delta} in a new array. The store and the worker both use this
   * method, so their results are equal bit for bit if the scale is 1.
   */
  public float[] addedTo(float[] base, float scale) {
    if (base.length != values.length) {
      throw new IllegalArgumentException(
          "a delta of %d values for block %s of %d".formatted(values.length, name, base.length));
    }
    float[] sum = new float[base.length];
    for (int i = 0; i < sum.length; i++) {
      sum[i] = base[i] + scale * values[i];
    }
    return sum;
  }

  /** Returns the change of a block, packed into 16 bits. Overwrites {@code trained}. */
  public static BlockDelta between(BlockValue base, float[] trained, int columns) {
    for (int i = 0; i < trained.length; i++) {
      trained[i] -= base.values()[i];
    }
    return new BlockDelta(base.name(), base.version(), Bfloat16.pack(trained), columns);
  }

  /** Returns numbers that one worker tells its whole team. They are not averaged. */
  public static BlockDelta note(String subject, float... values) {
    return new BlockDelta(new BlockName(NOTE + subject), 0, values);
  }

  public boolean isNote() {
    return name.text().startsWith(NOTE);
  }

  /** Compares the values bit for bit. */
  @Override
  public boolean equals(Object other) {
    return other instanceof BlockDelta that
        && name.equals(that.name)
        && baseVersion == that.baseVersion
        && columns == that.columns
        && compressed == that.compressed
        && Arrays.equals(values, that.values);
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + Long.hashCode(baseVersion);
  }

  @Override
  public String toString() {
    return name + "@" + baseVersion + "+";
  }
}
