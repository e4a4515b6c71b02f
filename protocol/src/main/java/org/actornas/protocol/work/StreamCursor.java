package org.actornas.protocol.work;

import java.util.Arrays;

/**
 * A place in the training data. Leases and outcomes contain a cursor, so that any worker can
 * continue where another one stopped. Only the supernet interprets the position and the carry.
 *
 * <p>A carry can have many megabytes, so it travels only with pushes and pulls, and the store keeps
 * it. Messages to and from the controller have an empty carry.
 *
 * @param id the number of the cursor, from 0
 * @param position where training continues
 * @param carry whatever else training needs to continue there
 */
@SuppressWarnings("ArrayRecordComponent") // the array never changes once it is in a cursor
public record StreamCursor(int id, int position, float[] carry) {
  public StreamCursor withoutCarry() {
    return new StreamCursor(id, position, new float[0]);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof StreamCursor that
        && id == that.id
        && position == that.position
        && Arrays.equals(carry, that.carry);
  }

  @Override
  public int hashCode() {
    return 31 * (31 * id + position) + Arrays.hashCode(carry);
  }

  @Override
  public String toString() {
    return "StreamCursor[id=" + id + ", position=" + position + "]";
  }
}
