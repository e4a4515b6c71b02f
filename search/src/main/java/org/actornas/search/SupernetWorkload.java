package org.actornas.search;

import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.SupernetChannel;
import org.actornas.programs.supernet.SupernetEngine;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.Supernet;
import org.actornas.search.config.SearchConfig;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/**
 * Lets each worker keep a process of the user's program, which has the supernet.
 *
 * @param retrainingSteps the minibatches of a candidate that is trained outside the finals
 */
record SupernetWorkload(SearchConfig config, long retrainingSteps) implements Workload {

  @Override
  public Engine engine(Seat seat) {

    Runnable progress = seat.progress()::incrementAndGet;
    Problem problem = config.problem();
    return new SupernetEngine(
        new SupernetChannel(
            SearchProgram.supervisor(config, seat), RunFile.EVALUATIONS.in(seat.run())),
        new SupernetEngine.Settings(
            config.run().seed(),
            problem.objectives(),
            problem::json,
            retrainingSteps,
            seat.shelf(),
            progress));
  }

  @Override
  public Optional<Supernet> supernet() {
    return Optional.of(new OpenSupernet());
  }
}
