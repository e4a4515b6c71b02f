package org.actornas.protocol.weights;

import java.util.Arrays;

/**
 * A block at one version. Actors of one process share the array, so nobody may change it.
 *
 * @param version the number of changes to the block. A round counts as one
 * @param values the block's values in row-major order
 */
@SuppressWarnings("ArrayRecordComponent")
public record BlockValue(BlockName name, long version, float[] values) {

  /** The version of a block that a worker or the store does not have. */
  public static final long ABSENT = -1;

  /** Compares the values bit for bit. */
  @Override
  public boolean equals(Object other) {
    return other instanceof BlockValue that
        && name.equals(that.name)
        && version == that.version
        && Arrays.equals(values, that.values);
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + Long.hashCode(version);
  }

  @Override
  public String toString() {
    return name + "@" + version;
  }
}
