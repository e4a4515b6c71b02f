package org.actornas.protocol.buffer;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;

/**
 * The content of the memory buffer at one moment.
 *
 * @param lastEpoch the epoch whose architectures were stored last; 0 if nothing has been stored yet
 * @param entries the architectures, in the order of their slots
 */
public record BufferSnapshot(int lastEpoch, List<Architecture> entries) {
  /** An empty buffer. */
  public static final BufferSnapshot EMPTY = new BufferSnapshot(0, List.of());

  public BufferSnapshot {
    entries = List.copyOf(entries);
  }
}
