package org.actornas.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.RunSnapshot;
import org.actornas.strategies.policy.SampledDecisions;

/**
 * Shows how the controller's decisions change during a search.
 *
 * @param names the decision names, such as {@code prev_1}
 * @param choices the number of choices of each decision
 */
record ControllerView(List<String> names, List<Integer> choices, List<Epoch> epochs) {

  /** An epoch, possibly still in progress. */
  record Epoch(int epoch, @JsonUnwrapped SampledDecisions decisions) {}

  static ControllerView of(RunSnapshot record) {
    SearchSpace space = record.problem().space();
    return new ControllerView(
        IntStream.range(0, space.size()).mapToObj(space::label).toList(),
        IntStream.range(0, space.size()).mapToObj(space::choices).toList(),
        SampledDecisions.byEpoch(space, record.history()).entrySet().stream()
            .map(epoch -> new Epoch(epoch.getKey(), epoch.getValue()))
            .toList());
  }
}
