package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/**
 * Finds the result of a search: the best of the final candidates on the validation split. The
 * candidates in a task compete in a race, so that the worker can drop bad ones early.
 */
public final class Derivation {
  private final int raceSize;
  private final Map<Long, Task.Scoring> open = new LinkedHashMap<>();
  private final List<Trial> scored = new ArrayList<>();
  private Optional<SearchEvent.CandidatesSampled> candidates = Optional.empty();
  private long firstTask;

  /**
   * @param raceSize the number of candidates in one task
   */
  Derivation(int raceSize) {
    this.raceSize = raceSize;
  }

  /** Whether the candidates have been sampled. */
  boolean isPlanned() {
    return candidates.isPresent();
  }

  /**
   * Plans a task for each race.
   *
   * @param first the number of the first task
   */
  List<Task.Scoring> plan(SearchEvent.CandidatesSampled drawn, long first) {
    candidates = Optional.of(drawn);
    firstTask = first;
    List<Architecture> cells = drawn.architectures();
    long id = first;
    for (int from = 0; from < cells.size(); from += raceSize) {
      List<Architecture> race = cells.subList(from, Math.min(from + raceSize, cells.size()));
      open.put(id, new Task.Scoring(id, race, drawn.policyVersion()));
      id++;
    }
    return openTasks();
  }

  boolean isOpen(long taskId) {
    return open.containsKey(taskId);
  }

  /**
   * Stores the scores of a race. Returns the lines to append to the history.
   *
   * @param epoch the last epoch of the search
   */
  List<Trial> finish(int epoch, SearchEvent.CandidatesScored event) {
    open.remove(event.taskId());
    SearchEvent.CandidatesSampled drawn = candidates.orElseThrow();
    int first = (int) (event.taskId() - firstTask) * raceSize;
    List<Trial> lines = new ArrayList<>();
    for (int i = 0; i < event.outcome().size(); i++) {
      int candidate = first + i;
      lines.add(
          new Trial(
              new Trial.Position(Phase.DERIVATION, epoch, candidate),
              drawn.architectures().get(candidate),
              event.outcome().reports().get(i),
              new Trial.Origin(
                  drawn.entropies().get(candidate),
                  event.worker(),
                  drawn.policyVersion(),
                  event.outcome().weightsVersion())));
    }
    scored.addAll(lines);
    return lines;
  }

  boolean isDone() {
    return isPlanned() && open.isEmpty();
  }

  /** The tasks that are not done, in the order of planning. */
  List<Task.Scoring> openTasks() {
    return List.copyOf(open.values());
  }

  /** The scored candidates, in the order of the history. */
  List<Trial> scored() {
    return List.copyOf(scored);
  }

  /**
   * A snapshot of the derivation.
   *
   * @param candidates the final candidates; empty until they have been sampled
   * @param firstTask the number of the first task
   * @param scored the scored candidates, in the order of the history
   */
  public record Snapshot(
      Optional<SearchEvent.CandidatesSampled> candidates, long firstTask, List<Trial> scored) {}

  Snapshot snapshot() {
    return new Snapshot(candidates, firstTask, scored());
  }

  void restore(Snapshot snapshot) {
    snapshot.candidates().ifPresent(drawn -> plan(drawn, snapshot.firstTask()));
    for (Trial line : snapshot.scored()) {
      open.remove(firstTask + line.step() / raceSize);
      scored.add(line);
    }
  }
}
