package org.actornas.protocol.work;

import java.util.Arrays;

/**
 * A position in the training streams, with the hidden state at that position. Leases and outcomes
 * contain a cursor, so that any worker can continue where another one stopped.
 *
 * @param id the number of the cursor, from 0
 * @param position the step at which training continues in every stream
 * @param carry the hidden state from which training continues. It is a row-major matrix with the
 *     shape [batch size, hidden size]. An empty array stands for all zeros
 */
@SuppressWarnings("ArrayRecordComponent") // the array never changes once it is in a cursor
public record StreamCursor(int id, int position, float[] carry) {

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
