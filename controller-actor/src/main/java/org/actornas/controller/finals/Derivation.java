package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Stage;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.SearchSettings;

/**
 * Finds the result of a search: the best of the final candidates on the validation split. The
 * candidates in a task compete in a race, so that the worker can drop bad ones early.
 */
public final class Derivation implements Stage {
  private final SearchSettings.Candidates settings;
  private final Supplier<Next> request;
  private final Map<Long, Task.Scoring> open = new LinkedHashMap<>();
  private final List<Trial> scored = new ArrayList<>();
  private Optional<SearchEvent.CandidatesSampled> candidates = Optional.empty();
  private long firstTask;

  /**
   * @param request asks the strategy for the candidates
   */
  public Derivation(SearchSettings.Candidates settings, Supplier<Next> request) {
    this.settings = settings;
    this.request = request;
  }

  @Override
  public Phase firstPhase() {
    return Phase.DERIVATION;
  }

  @Override
  public Next next(BooleanSupplier lacksTasks) {
    return candidates.isEmpty() ? request.get() : new Next.Wait();
  }

  @Override
  public Optional<Effects> apply(SearchEvent event, int epoch, long first) {
    return switch (event) {
      case SearchEvent.CandidatesSampled sampled when candidates.isEmpty() && !isDone() ->
          Optional.of(Effects.ofTasks(plan(sampled, first)));
      case SearchEvent.CandidatesScored race when open.containsKey(race.taskId()) ->
          Optional.of(Effects.ofHistory(finish(epoch, race), List.of()));
      default -> Optional.empty();
    };
  }

  /**
   * Plans a task for each race.
   *
   * @param first the number of the first task
   */
  private List<Task.Scoring> plan(SearchEvent.CandidatesSampled drawn, long first) {
    candidates = Optional.of(drawn);
    firstTask = first;
    List<Architecture> cells = drawn.architectures();
    long id = first;
    for (int from = 0; from < cells.size(); from += settings.raceSize()) {
      List<Architecture> race =
          cells.subList(from, Math.min(from + settings.raceSize(), cells.size()));
      open.put(id, new Task.Scoring(id, race, drawn.policyVersion()));
      id++;
    }
    return openTasks();
  }

  /**
   * Stores the scores of a race. Returns the lines to append to the history.
   *
   * @param epoch the last epoch of the search
   */
  private List<Trial> finish(int epoch, SearchEvent.CandidatesScored event) {
    open.remove(event.taskId());
    SearchEvent.CandidatesSampled drawn = candidates.orElseThrow();
    int first = (int) (event.taskId() - firstTask) * settings.raceSize();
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

  @Override
  public boolean isDone() {
    return settings.count() == 0 || (candidates.isPresent() && open.isEmpty());
  }

  @Override
  public Count count() {
    return new Count(scored.size(), settings.count());
  }

  public int racesLeft() {
    return isDone() ? 0 : (settings.count() - scored.size() - 1) / settings.raceSize() + 1;
  }

  /** The passes over the validation split that the remaining races take. */
  public double passesLeft() {
    return isDone()
        ? 0
        : (double) settings.passes() * (settings.count() - scored.size()) / settings.count();
  }

  @Override
  public List<Task.Scoring> openTasks() {
    return List.copyOf(open.values());
  }

  @Override
  public List<Trial> candidates() {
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

  public Snapshot snapshot() {
    return new Snapshot(candidates, firstTask, candidates());
  }

  public void restore(Snapshot snapshot) {
    snapshot.candidates().ifPresent(drawn -> plan(drawn, snapshot.firstTask()));
    for (Trial line : snapshot.scored()) {
      open.remove(firstTask + line.step() / settings.raceSize());
      scored.add(line);
    }
  }
}
