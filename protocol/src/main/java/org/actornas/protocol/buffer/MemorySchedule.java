package org.actornas.protocol.buffer;

/**
 * The schedule for filling and reading the memory buffer. Epochs count from 1. The values in
 * parentheses come from section 3 of the paper (Adam and Lorraine, 2019).
 *
 * @param firstEpoch the first epoch after which architectures are stored (5). With 0, the untrained
 *     policy fills the buffer before the first epoch
 * @param samplesPerEpoch how many architectures are stored at the end of each epoch until the
 *     buffer is full (1,000)
 * @param capacity the largest number of entries (10,000)
 * @param replacementsPerEpoch how many random entries are replaced at the end of each epoch once
 *     the buffer is full (100)
 * @param reconstructFromEpoch the first epoch in which the controller is trained with the
 *     reconstruction loss (10)
 * @param reconstructSamples how many different buffer entries are reconstructed in each controller
 *     step (100)
 */
public record MemorySchedule(
    int firstEpoch,
    int samplesPerEpoch,
    int capacity,
    int replacementsPerEpoch,
    int reconstructFromEpoch,
    int reconstructSamples) {

  /**
   * Returns how many architectures to sample for the buffer at the end of an epoch, given the
   * buffer's current size.
   */
  public int wanted(int epoch, int size) {
    if (epoch < firstEpoch) {
      return 0;
    }
    return size < capacity
        ? Math.min(samplesPerEpoch, capacity - size)
        : Math.min(replacementsPerEpoch, capacity);
  }

  /**
   * Returns how many entries to reconstruct per controller step in an epoch, given the buffer's
   * current size.
   */
  public int reconstructed(int epoch, int size) {
    return epoch < reconstructFromEpoch ? 0 : Math.min(reconstructSamples, size);
  }
}
