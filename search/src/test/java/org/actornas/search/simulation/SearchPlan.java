package org.actornas.search.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.actornas.controller.core.ControllerSettings;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.schedule.ScheduleLog;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.model.InitialWeights;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.RecurrentSupernet;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.Supernet;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.strategies.proposal.SampledArchitecture;

/**
 * Defines a small simulated search: its settings, the cells that it samples and their perplexities.
 */
record SearchPlan(ControllerSettings settings) {
  static final String CORPUS = "corpus";
  static final int STEPS_OF_A_MINIBATCH = 10;
  private static final int STREAM = 100_000;

  /** Makes the stall timeout long enough to outlast all simulated failures. */
  private static final int STALL_TIMEOUTS = 60;

  /** Draws a search of random size. */
  static SearchPlan drawn(World world) {
    return new SearchPlan(
        new ControllerSettings(
            new SearchSettings(
                1 + (int) world.below(4),
                new SearchSettings.SharedPhase(
                    1 + (int) world.below(9),
                    1 + (int) world.below(3),
                    new SearchSettings.LearningRate(1, 1, 1)),
                new SearchSettings.ControllerPhase(
                    1 + (int) world.below(4),
                    1 + (int) world.below(2),
                    80,
                    0.95f,
                    OptionalInt.of(1 + (int) world.below(3)),
                    12),
                asynchrony(world),
                new MemorySchedule(1, 3, 5, 2, 2, 2),
                new SearchSettings.Candidates(
                    1 + (int) world.below(5), 1 + (int) world.below(3), (int) world.below(3)),
                Budget.NONE),
            true,
            0,
            new Subject(
                Objectives.PERPLEXITY,
                supernet(2)::start,
                OptionalDouble.of(2000),
                Optional.empty(),
                List.of(),
                ResultRules.USUAL,
                new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
            new LeaseDesk.Rules(
                CORPUS,
                Duration.ofNanos(World.TIMEOUT),
                team(world),
                2 + (int) world.below(4),
                STALL_TIMEOUTS),
            new ControllerSettings.Checkpoints(
                Duration.ofNanos(1 + world.below(2 * World.TIMEOUT)),
                Duration.ofNanos(World.TIMEOUT * (1 + world.below(5)))),
            Optional.empty()));
  }

  private static Parallelism team(World world) {
    int limit = (int) world.below(4);
    return SmallParallelism.of(world.coin() ? 0 : limit, limit, world.coin(), 1000);
  }

  private static Asynchrony asynchrony(World world) {
    int lag = (int) world.below(3);
    return new Asynchrony(
        world.coin() ? Schedule.ALTERNATING : Schedule.OVERLAPPED,
        lag,
        lag + (int) world.below(3),
        2);
  }

  SearchSettings search() {
    return settings.search();
  }

  /** Restores the search from a checkpoint. */
  SearchSchedule restored(SearchSnapshot saved) {
    SearchSchedule state = settings.newSchedule(ScheduleLog.NONE);
    state.restore(saved, List.of());
    return state;
  }

  boolean isOverlapped() {
    return search().asynchrony().schedule() == Schedule.OVERLAPPED;
  }

  /** The number of minibatches in the whole search. */
  int minibatches() {
    return search().epochs() * search().shared().minibatches();
  }

  /** The number of training tasks per epoch. */
  int trainingTasks() {
    int perLease = search().shared().minibatchesPerLease();
    return (search().shared().minibatches() + perLease - 1) / perLease;
  }

  /** Returns a supernet whose softmax bias has one element per minibatch. */
  Supernet weights() {
    return supernet(Math.max(2, minibatches()));
  }

  /** Returns a supernet for cells of three nodes with one hidden unit. */
  static Supernet supernet(int vocabulary) {
    WeightsShape shape = new WeightsShape(vocabulary, 1, 1, 3, NodeForm.PLAIN);
    return new RecurrentSupernet(
        new ModelSettings(shape, 1, STEPS_OF_A_MINIBATCH, Regularization.none(1, 1)),
        Layout.ofCell(),
        new InitialWeights(new CounterRandom(1), 1),
        STREAM);
  }

  /** The cells that a version of the policy samples. */
  static List<SampledArchitecture> drawn(long first, int count, long policyVersion) {
    float[] one = {1};
    List<SampledArchitecture> cells = new ArrayList<>();
    for (long counter = first; counter < first + count; counter++) {
      int rest = (int) ((31 * policyVersion + counter) % 128);
      Architecture cell = Architecture.of(rest % 4, 0, rest / 4 % 4, rest / 16 % 2, rest / 32);
      cells.add(new SampledArchitecture(cell, one, one, one, one, false));
    }
    return cells;
  }

  /** Returns a cell's perplexity with the given version of the weights. */
  static double perplexity(Architecture cell, long weightsVersion) {
    return 100.0 + Math.floorMod(cell.hashCode(), 97) + 1.0 / (1 + weightsVersion);
  }
}
