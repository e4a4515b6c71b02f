package org.actornas.web;

import java.util.List;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.ControllerState;
import org.actornas.analysis.measure.ControllerVerdict;
import org.actornas.runs.Run;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.evidence.EvidenceReader;
import org.jspecify.annotations.Nullable;

/**
 * Shows how much the policy network's hidden state retains of its earlier choices, before and after
 * training. Both states are null for unfinished searches and searches without a policy network.
 *
 * @param verdict says whether the controller has learned, and whether it remembers
 */
record MemoryView(@Nullable State untrained, @Nullable State trained, List<String> verdict) {

  /** The measurements from a {@link ControllerState}. */
  record State(double index, double effectiveRank, double dependence) {
    static State of(ControllerState state) {
      return new State(state.index(), state.effectiveRank(), state.dependence());
    }
  }

  static MemoryView of(Run run) throws UnreadableRunException {
    RunSnapshot record = run.read();
    if (record.state() != RunState.FINISHED || !record.plan().strategy().hasPolicy()) {
      return new MemoryView(null, null, List.of());
    }
    RunEvidence evidence = new EvidenceReader(warning -> {}).read(run);
    ControllerState untrained = ControllerState.untrained(evidence.traces().untrained());
    ControllerState trained = ControllerState.trained(evidence.traces().trained(), untrained);
    return new MemoryView(
        State.of(untrained), State.of(trained), ControllerVerdict.of(evidence, trained));
  }
}
