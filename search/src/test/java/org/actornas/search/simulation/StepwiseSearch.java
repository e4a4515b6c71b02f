package org.actornas.search.simulation;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.actornas.buffer.state.BufferState;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Identity;
import org.actornas.controller.core.ControllerAction;
import org.actornas.controller.core.ControllerCore;
import org.actornas.controller.core.ControllerSettings;
import org.actornas.controller.core.SearchLog;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.search.recorder.RunStorage;
import org.actornas.search.recorder.SavedSearch;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.slf4j.helpers.NOPLogger;

/**
 * A single-threaded search with one worker, whose rounds have two tasks. Controller, weights,
 * buffer and files are real. The neural networks are replaced by simple arithmetic on their inputs,
 * so a lost or repeated task changes the result.
 */
final class StepwiseSearch implements AutoCloseable {
  private static final ActorRef<Answer> NOBODY = TestInbox.<Answer>create().getRef();
  private static final WorkerDescription WORKER = new WorkerDescription("worker", "cpu", "corpus");
  private static final CounterRandom RANDOM = new CounterRandom(1);
  private static final Supernet SUPERNET = SearchPlan.supernet(2);
  private static final StalenessScaling SCALING = new StalenessScaling(0.5);
  private static final ControllerSettings SETTINGS =
      new ControllerSettings(
          new SearchSettings(
              2,
              new SearchSettings.SharedPhase(3, 1, new SearchSettings.LearningRate(1, 1, 1)),
              new SearchSettings.ControllerPhase(1, 1, 80, 0.95f, OptionalInt.of(1), 12),
              new Asynchrony(Schedule.ALTERNATING, 0, 0, 1),
              new MemorySchedule(1, 2, 3, 1, 2, 2),
              new SearchSettings.Candidates(2, 1, 1),
              Budget.NONE),
          true,
          0,
          new Subject(
              Objectives.PERPLEXITY,
              SUPERNET::start,
              OptionalDouble.of(2000),
              Optional.empty(),
              List.of(),
              ResultRules.USUAL,
              new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
          new LeaseDesk.Rules(
              "corpus", Duration.ofSeconds(1), SmallParallelism.of(2, 2, true, 1000), 1, 1),
          new ControllerSettings.Checkpoints(Duration.ofNanos(10), Duration.ofSeconds(1)),
          Optional.empty());

  private final RunStorage storage;
  private final List<Optional<SearchSnapshot>> saves;
  private final SharedWeights weights;
  private BufferState buffer = BufferState.empty(3, RANDOM);
  private PolicySnapshot policy = new PolicySnapshot(0, Map.of("state", new float[] {1}));
  private final ControllerCore<String> controller;
  private final Deque<Lease> leases = new ArrayDeque<>();
  private Optional<SavedSearch> last = Optional.empty();
  private boolean isFinished;

  private final Optional<SavedSearch> saved;

  /** Increases by a nanosecond with each call of the controller. */
  private long now;

  /**
   * Starts a search, or resumes it from its last checkpoint.
   *
   * @param saves tracks the states that may be on disk: the last checkpoint (empty if there is
   *     none) and any checkpoint that is being written
   */
  StepwiseSearch(Path run, Disk disk, List<Optional<SearchSnapshot>> saves) throws IOException {
    this.saves = saves;
    this.storage =
        RunStorage.open(
            run,
            new Identity("corpus", Map.of()),
            (keys, checkpoint) -> {},
            RecurrentCell.space(3),
            Objectives.PERPLEXITY,
            Map.of(),
            "host",
            InstantSource.fixed(Instant.EPOCH),
            disk,
            cell -> Optional.empty());
    this.saved = storage.takeSaved();
    this.weights =
        saved
            .map(search -> SharedWeights.of(SUPERNET.blocks(), search.weights(), SCALING))
            .orElseGet(
                () ->
                    SharedWeights.of(
                        SUPERNET.blocks(),
                        WeightsSnapshot.untrained(SUPERNET.initialValues()),
                        SCALING));
    saved.ifPresent(
        search -> {
          buffer = buffer.with(search.buffer());
          policy = search.policy();
        });
    this.controller =
        new ControllerCore<>(
            SETTINGS,
            storage.fence().term(),
            saved.map(SavedSearch::search),
            List.of(),
            new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()),
            now);
  }

  /** Returns the checkpoint from which the search resumed. */
  Optional<SavedSearch> saved() {
    return saved;
  }

  /**
   * Runs the search to its end. Returns the last checkpoint without its file lengths and checksums.
   */
  SavedSearch run() throws IOException {
    act();
    while (!isFinished) {
      controller.onRequest(
          WORKER, Optional.ofNullable(leases.peekFirst()).map(Lease::id), WORKER.id(), ++now);
      act();
      Lease lease = leases.removeFirst();
      Outcome outcome = work(lease);
      controller.onTick(++now); // saves a checkpoint between the push and the result
      act();
      controller.onDone(lease.id(), WORKER.id(), outcome, Duration.ZERO, ++now);
      act();
    }
    return last.orElseThrow();
  }

  @Override
  public void close() {
    storage.close();
  }

  // ---- the worker

  private Outcome work(Lease lease) {
    List<BlockName> names = SUPERNET.touchedBy(lease.work().architectures());
    List<BlockValue> blocks =
        weights.snapshot().blocks().stream().filter(block -> names.contains(block.name())).toList();
    double sum = 0;
    for (BlockValue block : blocks) {
      for (float value : block.values()) {
        sum = sum / 2 + value;
      }
    }
    int input = Math.floorMod(lease.work().hashCode(), 1009);
    if (!(lease.work() instanceof Work.TrainShared train)) {
      double perplexity = 100 + input + sum;
      return new Outcome.Evaluated(
          List.of(Objective.PERPLEXITY.report(perplexity, 80 / perplexity)), 10, weights.version());
    }
    float change = (float) (input / 1009.0 + sum / 7);
    StreamCursor next =
        new StreamCursor(train.cursor().id(), train.cursor().position() + 10, new float[] {change});
    Push push =
        new Push(
            1,
            new WeightsProtocol.Source(lease.taskId(), WORKER.id(), true),
            blocks.stream().map(block -> delta(block, change)).toList(),
            List.of(),
            new Outcome.Trained(change, train.architectures().size(), 0, next),
            NOBODY);
    return weights.push(push).outcome();
  }

  private static BlockDelta delta(BlockValue block, float change) {
    float[] values = new float[block.values().length];
    Arrays.fill(values, change);
    return new BlockDelta(block.name(), block.version(), Bfloat16.pack(values));
  }

  // ---- controller actions

  private void act() throws IOException {
    for (List<ControllerAction<String>> actions = controller.actions();
        !actions.isEmpty();
        actions = controller.actions()) {
      for (ControllerAction<String> action : actions) {
        act(action);
      }
    }
  }

  private void act(ControllerAction<String> action) throws IOException {
    if (action instanceof ControllerAction.Tell<String> tell) {
      if (tell.message() instanceof WorkerProtocol.LeaseGranted granted) {
        leases.addLast(granted.lease());
      }
    } else if (action instanceof ControllerAction.Draw<String> draw) {
      controller.onDrawn(
          SearchPlan.drawn(draw.sample().firstCounter(), draw.sample().count(), (long) state()),
          policy.version(),
          ++now);
    } else if (action instanceof ControllerAction.Store<String> store) {
      buffer = buffer.store(store.epoch(), store.cells());
      controller.onStored(buffer.size(), ++now);
    } else if (action instanceof ControllerAction.Remember<String> remember) {
      controller.onRemembered(buffer.sample(remember.counter(), remember.count()), ++now);
    } else if (action instanceof ControllerAction.Learn<String> learn) {
      controller.onLearned(learn(learn), ++now);
    } else if (action instanceof ControllerAction.MergeRound<String>) {
      var _ = weights.mergeRound();
    } else if (action instanceof ControllerAction.RecordHistory<String> record) {
      storage.files().history(record.lines());
    } else if (action instanceof ControllerAction.RecordEpoch<String> record) {
      storage.files().epoch(record.epoch(), record.took());
    } else if (action instanceof ControllerAction.Save<String> save) {
      save(save);
    } else if (action instanceof ControllerAction.Finish<String>) {
      isFinished = true;
    }
  }

  private float state() {
    return policy.variables().get("state")[0];
  }

  private Learned learn(ControllerAction.Learn<String> learn) {
    int next = Math.floorMod((int) (31 * state()) + learn.hashCode(), 1009);
    policy = new PolicySnapshot(policy.version() + 1, Map.of("state", new float[] {next}));
    return new Learned(
        new PolicyUpdate(PolicyUpdate.Outcome.APPLIED, next, OptionalDouble.empty(), 1, 1), 1);
  }

  private void save(ControllerAction.Save<String> save) throws IOException {
    saves.add(Optional.of(save.search()));
    SavedSearch all =
        new SavedSearch(save.search(), policy, buffer.snapshot(), weights.snapshot(), Map.of());
    storage.save(all.search(), all.policy(), all.buffer(), all.weights(), save.isLast());
    last = Optional.of(all);
    saves.subList(0, saves.size() - 1).clear();
    controller.onSaved(++now);
  }
}
