package org.actornas.deploy.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.deploy.folder.RunSnapshot;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.RecurrentCell;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.trial.Trial;
import org.jspecify.annotations.Nullable;

/**
 * An architecture and all its evaluations in a run.
 *
 * @param cell the nodes of the recurrent cell; null if a program evaluates the architectures
 * @param names the decision names
 */
record CellView(
    @JsonUnwrapped @Nullable Cell cell,
    List<Integer> decisions,
    List<String> names,
    List<CellRow> measurements) {

  /**
   * The nodes of a recurrent cell.
   *
   * @param node what a node computes: {@code highway} or {@code plain}
   * @param output the nodes whose mean is the output: {@code leaves} or {@code all}
   * @param parents the index of each node's input node. Node 0 has no entry
   */
  record Cell(
      int nodes, String node, String output, List<String> activations, List<Integer> parents) {
    static Cell of(RecurrentCell cell, RunSnapshot record) {
      return new Cell(
          cell.nodes(),
          record.config().model().cells().nodeForm().label(),
          cell.output().label(),
          IntStream.range(0, cell.nodes()).mapToObj(node -> cell.activation(node).label()).toList(),
          IntStream.range(1, cell.nodes()).mapToObj(cell::parent).toList());
    }
  }

  static CellView of(Architecture architecture, RunSnapshot record) {
    List<Trial> history = record.history();
    Standings standings = new Standings(record);
    return new CellView(
        record.isByProgram() ? null : Cell.of(record.config().model().cell(architecture), record),
        IntStream.of(architecture.decisions()).boxed().toList(),
        record.config().space().decisions().stream().map(Decision::name).toList(),
        IntStream.range(0, history.size())
            .filter(i -> history.get(i).architecture().equals(architecture))
            .mapToObj(i -> CellRow.of(i + 1, history.get(i), standings))
            .toList());
  }
}
