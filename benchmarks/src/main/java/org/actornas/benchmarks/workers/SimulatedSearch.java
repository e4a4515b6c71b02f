package org.actornas.benchmarks.workers;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.controller.core.ControllerAction;
import org.actornas.controller.finals.TrainedModels;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.languagemodel.recipe.ModelNumbers;
import org.actornas.protocol.trial.Phase;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.results.Effort;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.strategies.proposal.SearchStrategy;

/**
 * A whole search that has run on a simulated cluster.
 *
 * @param epochs the duration of each epoch
 */
record SimulatedSearch(List<Duration> epochs, Effort effort, SearchEnd end) {
  /** Runs a search with workers that are all there at its start. */
  static SimulatedSearch of(SearchConfig config, int workers, int megabits)
      throws IOException, SearchFailedException {
    return of(config, workers, megabits, seconds -> 1);
  }

  /**
   * @param slowness that of the first worker, by the seconds since the start
   */
  static SimulatedSearch of(
      SearchConfig config, int workers, int megabits, DoubleUnaryOperator slowness)
      throws IOException, SearchFailedException {
    List<SimulatedWorker> crew = new ArrayList<>();
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      SearchParts parts = new SearchParts(config, folder.path(), config.problem().load());
      try (SearchStrategy strategy = parts.strategy(Optional.empty())) {
        VirtualTime time = new VirtualTime();
        SimulatedLeader leader = new SimulatedLeader(time, parts, strategy, megabits);
        leader.tell(core -> core.onExpected(List.of(), workers, time.now()));
        while (crew.size() < workers) {
          DoubleUnaryOperator own = crew.isEmpty() ? slowness : seconds -> 1;
          crew.add(
              new SimulatedWorker(
                  time,
                  leader,
                  parts,
                  "worker-" + crew.size(),
                  () -> own.applyAsDouble(time.now() / 1e9)));
        }
        crew.forEach(SimulatedWorker::start);
        while (leader.end().isEmpty()) {
          time.step();
        }
        ControllerAction.End<?> end = leader.end().orElseThrow();
        return new SimulatedSearch(leader.epochs(), end.effort(), end.how());
      } finally {
        crew.forEach(SimulatedWorker::close);
      }
    }
  }

  double seconds() {
    return effort.time().toMillis() / 1e3;
  }

  double secondsOfFinals() {
    return effort.nanos().getOrDefault(Phase.FINALS, 0L) / 1e9;
  }

  TrainedModels finals() {
    return ((SearchEnd.Completed) end).finals().orElseThrow();
  }

  /** The loss of the search's model on the test split, in nats per token. */
  double testLoss() {
    return Math.log(finals().winner().trial().result().number(ModelNumbers.TEST));
  }
}
