package org.actornas.search.recorder;

import java.util.List;
import java.util.Map;
import org.actornas.checkpoint.Extent;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.strategies.proposal.PolicySnapshot;

/**
 * A checkpoint of a search. All parts are from the same moment, except that the weights may already
 * contain updates from unfinished tasks.
 *
 * @param files the part of each append-only file that the checkpoint covers, keyed by relative path
 */
public record SavedSearch(
    SearchSnapshot search,
    PolicySnapshot policy,
    BufferSnapshot buffer,
    WeightsSnapshot weights,
    Map<String, Extent> files) {

  /** Returns the checkpoint without the shared weights, which use a lot of memory. */
  public SavedSearch withoutWeights() {
    return new SavedSearch(
        search, policy, buffer, new WeightsSnapshot(weights.version(), List.of(), Map.of()), files);
  }
}
