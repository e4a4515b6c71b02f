package org.actornas.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.RunSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * An architecture and all its evaluations in a run.
 *
 * @param structure the parts of the architecture; null if its problem describes none
 * @param names the decision names
 */
record CellView(
    @JsonUnwrapped @Nullable Object structure,
    List<Integer> decisions,
    String notation,
    List<String> names,
    List<@Nullable String> choices,
    List<CellRow> measurements) {

  static CellView of(Architecture architecture, RunSnapshot record) {
    List<Trial> history = record.history();
    return new CellView(
        record.presentation().structure(architecture).orElse(null),
        IntStream.of(architecture.decisions()).boxed().toList(),
        CellRow.notation(architecture, record),
        record.problem().space().decisions().stream()
            .limit(architecture.size())
            .map(Decision::name)
            .toList(),
        CellRow.choices(record.problem().space(), architecture),
        IntStream.range(0, history.size())
            .filter(i -> history.get(i).architecture().equals(architecture))
            .mapToObj(i -> CellRow.of(i + 1, history.get(i), record))
            .toList());
  }
}
