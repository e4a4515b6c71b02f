package org.actornas.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;

/**
 * A strategy that proposes the numbered {@link Cells} in order and records its updates. A test can
 * make one update fail.
 */
public final class FakeStrategy implements SearchStrategy {
  /** The arguments of one update. */
  public record Update(Results results, List<Architecture> remembered) {}

  public final List<Update> learned = new ArrayList<>();
  public final List<List<Architecture>> prepared = new ArrayList<>();
  private final int failingUpdate;

  boolean closed;
  private long restored;

  /**
   * @param failingUpdate zero-based index of the update that fails, or -1 for none
   */
  public FakeStrategy(int failingUpdate) {
    this.failingUpdate = failingUpdate;
  }

  @Override
  public List<SampledArchitecture> propose(long firstCounter, int count) {
    return Cells.cells(firstCounter, count).stream().map(this::describe).toList();
  }

  @Override
  public SampledArchitecture describe(Architecture architecture) {
    return new SampledArchitecture(
        architecture, new float[] {-1}, new float[] {2}, new float[] {1}, new float[0], false);
  }

  @Override
  public Learned learn(Results results, List<Architecture> remembered) {
    if (learned.size() == failingUpdate) {
      throw new IllegalStateException("out of memory");
    }
    learned.add(new Update(results, remembered));
    return new Learned(
        new PolicyUpdate(PolicyUpdate.Outcome.APPLIED, 1, OptionalDouble.empty(), 2, 1), 1);
  }

  @Override
  public void prepare(List<Architecture> remembered) {
    prepared.add(remembered);
  }

  @Override
  public long version() {
    return restored + learned.size();
  }

  @Override
  public PolicySnapshot snapshot() {
    return new PolicySnapshot(version(), Map.of());
  }

  @Override
  public void restore(PolicySnapshot snapshot) {
    restored = snapshot.version();
  }

  @Override
  public void close() {
    closed = true;
  }
}
