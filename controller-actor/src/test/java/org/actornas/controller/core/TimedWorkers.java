package org.actornas.controller.core;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.actornas.controller.Cells;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.slf4j.helpers.NOPLogger;

/** Runs a {@link ControllerCore} with workers of given speeds, in virtual time. */
final class TimedWorkers {
  static final long SECOND = 1_000_000_000;
  static final int MINIBATCHES = 240;
  static final int STEPS = 96;

  final ControllerCore<String> core;

  /** The number of results in each round. */
  final List<Integer> rounds = new ArrayList<>();

  final List<Work.TrainShared> training = new ArrayList<>();
  final List<Work.TrainModel> legs = new ArrayList<>();
  final List<Results> updates = new ArrayList<>();
  final List<Trial> history = new ArrayList<>();
  final List<EpochSummary> epochs = new ArrayList<>();

  /** The time at which each epoch's controller steps began. */
  final List<Long> trainedAt = new ArrayList<>();

  /** The workers that fail at once at each training task. */
  final Set<String> broken = new HashSet<>();

  /** The workers that got a task in each epoch. */
  final Map<Integer, Set<String>> used = new HashMap<>();

  /** The leases that each worker has lost. */
  final Map<String, Set<LeaseId>> revoked = new HashMap<>();

  /** The leases of the finals in which a model diverges. */
  Predicate<Work.TrainModel> diverges = leg -> false;

  Duration transfer = Duration.ZERO;

  /** The time that a shared lease of the finals waits for its averages. */
  Duration meetings = Duration.ZERO;

  /** The time for which each push of a round occupies the core node. */
  Duration perPush = Duration.ZERO;

  /** Whether the teams of the finals wait for each other at every step, and report it. */
  boolean stepwise;

  final List<TrainingPoint> points = new ArrayList<>();

  /** The time between the last step of such a team and its result. */
  long saving;

  long policyNanos;

  /** The time that the policy takes to sample. */
  long drawNanos;

  /** Whether a worker asks for its next lease shortly before it reports. */
  boolean asksAhead = true;

  /** The cost of a finalist's minibatch, in minibatches of shared training. */
  double finalsCost = 1;

  long now;

  private final Map<String, Double> slowness = new HashMap<>();
  private final TreeMap<Long, Deque<Runnable>> agenda = new TreeMap<>();
  private final Map<LeaseId, List<String>> teams = new HashMap<>();
  private final Set<LeaseId> ending = new HashSet<>();
  private int pushes;
  private long alarms;
  private long coreFreeAt;
  private long policyVersion;

  /** A minibatch and an evaluation take a second, times the slowness of the worker. */
  TimedWorkers(Parallelism team, OptionalInt stepsPerUpdate, double... workers) {
    this(3, team, stepsPerUpdate, workers);
  }

  TimedWorkers(int epochCount, Parallelism team, OptionalInt stepsPerUpdate, double... workers) {
    this(epochCount, team, stepsPerUpdate, Budget.NONE, Schedule.ALTERNATING, workers);
  }

  /** With a budget, the search has finals. */
  TimedWorkers(
      int epochCount,
      Parallelism team,
      OptionalInt stepsPerUpdate,
      Budget budget,
      Schedule schedule,
      double... workers) {
    this(epochCount, team, stepsPerUpdate, budget, schedule, Variants.NONE, workers);
  }

  TimedWorkers(
      int epochCount,
      Parallelism team,
      OptionalInt stepsPerUpdate,
      Budget budget,
      Schedule schedule,
      FinalStageRules variants,
      double... workers) {
    this(
        epochCount,
        team,
        stepsPerUpdate,
        budget,
        schedule,
        variants,
        new FinalsPlan(2, 50, 200, 100),
        workers);
  }

  TimedWorkers(
      int epochCount,
      Parallelism team,
      OptionalInt stepsPerUpdate,
      Budget budget,
      Schedule schedule,
      FinalStageRules variants,
      FinalsPlan finals,
      double... workers) {
    this(settings(epochCount, stepsPerUpdate, budget, schedule), team, variants, finals, workers);
  }

  private static SearchSettings settings(
      int epochCount, OptionalInt stepsPerUpdate, Budget budget, Schedule schedule) {
    boolean overlaps = schedule == Schedule.OVERLAPPED;
    return new SearchSettings(
        epochCount,
        new SearchSettings.SharedPhase(MINIBATCHES, 2, new SearchSettings.LearningRate(1, 1, 1)),
        new SearchSettings.ControllerPhase(STEPS, 1, 80, 0.95f, stepsPerUpdate, 12),
        new Asynchrony(schedule, overlaps ? 2 : 0, overlaps ? 100 : 0, 2),
        new MemorySchedule(1, 5, 10, 5, 2, 4),
        new SearchSettings.Candidates(8, 1, 0),
        budget);
  }

  TimedWorkers(
      SearchSettings search,
      Parallelism team,
      FinalStageRules variants,
      FinalsPlan finals,
      double... workers) {
    core =
        new ControllerCore<>(
            new ControllerSettings(
                search,
                false,
                0,
                new Subject(
                    Objectives.PERPLEXITY,
                    id -> new StreamCursor(id, 0, new float[0]),
                    OptionalDouble.empty(),
                    Optional.of(finals).filter(any -> !search.budget().equals(Budget.NONE)),
                    List.of(),
                    ResultRules.USUAL,
                    new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), variants)),
                new LeaseDesk.Rules("", Duration.ofHours(1), team, 3, 5),
                new ControllerSettings.Checkpoints(Duration.ofHours(1), Duration.ofHours(2)),
                Optional.empty()),
            1,
            Optional.empty(),
            List.of(),
            new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()),
            0);
    for (double each : workers) {
      join(each);
    }
  }

  void join(double slow) {
    join("w" + slowness.size(), slow);
  }

  /** The name may have a node, as in node-1. */
  void join(String id, double slow) {
    slowness.put(id, slow);
    after(0, () -> ask(id, Optional.empty()));
  }

  void slowDown(String id, double slow) {
    slowness.put(id, slow);
  }

  void kill(String id) {
    slowness.put(id, Double.NaN);
    core.onWorkerGone(id, id, now);
  }

  /** Lets a worker stop answering, although it stays in the cluster. */
  void silence(String id) {
    slowness.put(id, Double.NaN);
  }

  void after(long delay, Runnable action) {
    agenda.computeIfAbsent(now + delay, time -> new ArrayDeque<>()).add(action);
  }

  /** Runs until this many epochs have ended; to the end of the search if there are fewer. */
  TimedWorkers run(int count) {
    while (epochs.size() < count && !agenda.isEmpty()) {
      now = agenda.firstKey();
      Deque<Runnable> due = agenda.firstEntry().getValue();
      Runnable action = due.removeFirst();
      if (due.isEmpty()) {
        agenda.remove(now);
      }
      action.run();
      core.actions().forEach(this::act);
    }
    return this;
  }

  private void ask(String id, Optional<LeaseId> current) {
    core.onRequest(new WorkerDescription(id, "cpu", ""), current, id, now);
  }

  private void act(ControllerAction<String> action) {
    if (action instanceof ControllerAction.Tell<String> tell
        && tell.message() instanceof WorkerProtocol.LeaseGranted granted) {
      used.computeIfAbsent(epochs.size() + 1, epoch -> new HashSet<>()).add(tell.worker());
      work(tell.worker(), granted.lease());
    } else if (action instanceof ControllerAction.Tell<String> tell
        && tell.message() instanceof WorkerProtocol.LeaseRevoked lost) {
      revoked.computeIfAbsent(tell.worker(), id -> new HashSet<>()).add(lost.lease());
      after(0, () -> ask(tell.worker(), Optional.empty()));
    } else if (action instanceof ControllerAction.Tell<String> tell
        && tell.message() instanceof WorkerProtocol.EndLease end) {
      ending.add(end.lease());
    } else if (action instanceof ControllerAction.RecordTraining<String> record) {
      points.add(record.point());
    } else if (action instanceof ControllerAction.Draw<String> draw) {
      after(drawNanos, () -> core.onDrawn(drawn(draw), policyVersion, now));
    } else if (action instanceof ControllerAction.Learn<String> learn) {
      updates.add(learn.results());
      policyVersion++;
      PolicyUpdate update =
          new PolicyUpdate(PolicyUpdate.Outcome.APPLIED, 0, OptionalDouble.empty(), 1, 1);
      after(policyNanos, () -> core.onLearned(new Learned(update, 1), now));
    } else if (action instanceof ControllerAction.MergeRound<String>) {
      rounds.add(pushes);
      pushes = 0;
    } else if (action instanceof ControllerAction.Save<String>) {
      after(0, () -> core.onSaved(now));
    } else if (action instanceof ControllerAction.Wake<String> wake) {
      long own = ++alarms; // as with the actor's timer, each replaces the one before
      after(
          wake.delay().toNanos(),
          () -> {
            if (own == alarms) {
              core.onTick(now);
            }
          });
    } else if (action instanceof ControllerAction.RecordHistory<String> record) {
      history.addAll(record.lines());
    } else if (action instanceof ControllerAction.RecordEpoch<String> record) {
      epochs.add(record.epoch());
    }
  }

  private static List<SampledArchitecture> drawn(ControllerAction.Draw<String> draw) {
    float[] one = {1};
    return Cells.cells(draw.sample().firstCounter(), draw.sample().count()).stream()
        .map(cell -> new SampledArchitecture(cell, one, one, one, one, false))
        .toList();
  }

  private void work(String id, Lease lease) {
    Work work = lease.work();
    if (broken.contains(id) && (work instanceof Work.TrainShared || stepwise)) {
      after(1, () -> core.onFailed(lease.id(), id, "out of memory", false, now));
      after(2, () -> ask(id, Optional.empty()));
      return;
    }
    boolean isJoint = work instanceof Work.TrainModel part && part.team().isPresent();
    Duration moving =
        work instanceof Work.TrainShared ? transfer : isJoint ? meetings : Duration.ZERO;
    double size = work.architectures().size();
    if (work instanceof Work.TrainModel leg && !leg.isRetraining()) {
      legs.add(leg);
      if (stepwise) {
        teams.computeIfAbsent(lease.id(), any -> new ArrayList<>()).add(id);
        if (!leg.assists()) {
          after(0, () -> step(lease.id(), leg, 1));
        }
        return;
      }
      long alone = leg.until() - leg.from();
      size = finalsCost * leg.team().map(team -> team.steps(alone)).orElse(alone);
    } else if (work instanceof Work.TrainShared train) {
      training.add(train);
    } else if (trainedAt.size() == epochs.size()) {
      trainedAt.add(now);
    }
    after(
        (long) (slowness.getOrDefault(id, 0.0) * SECOND * size),
        () -> {
          long queued = 0;
          if (work instanceof Work.TrainShared) {
            coreFreeAt = Math.max(coreFreeAt, now) + perPush.toNanos();
            queued = coreFreeAt - now;
          }
          Duration waited = moving.plusNanos(queued);
          if (waited.isZero()) {
            report(id, lease, waited);
          } else {
            after(waited.toNanos(), () -> report(id, lease, waited));
          }
        });
  }

  private void step(LeaseId lease, Work.TrainModel leg, long number) {
    List<String> team = Objects.requireNonNull(teams.get(lease));
    List<Duration> times =
        team.stream()
            .map(id -> Duration.ofNanos((long) (slowness.getOrDefault(id, 0.0) * SECOND)))
            .toList();
    Duration longest = Collections.max(times);
    long alone = leg.until() - leg.from();
    long done = leg.from() + number * alone / leg.team().map(all -> all.steps(alone)).orElse(alone);
    after(
        longest.toNanos(),
        () -> {
          if (revoked.getOrDefault(team.get(0), Set.of()).contains(lease)) {
            return;
          }
          for (String id : team) {
            Duration own = times.get(team.indexOf(id));
            core.onSteps(
                lease, id, new StepTally(done, 1, 640, 3, 0.5, own, longest.minus(own)), id, now);
          }
          if (done < leg.until() && !ending.contains(lease)) {
            step(lease, leg, number + 1);
            return;
          }
          after(saving, () -> report(lease, leg, team, done));
        });
  }

  private void report(LeaseId lease, Work.TrainModel leg, List<String> team, long done) {
    for (int rank = team.size() - 1; rank >= 0; rank--) {
      Outcome outcome =
          rank > 0
              ? Outcome.Evaluated.of(List.of())
              : ((Outcome.Evaluated) SmallSchedule.outcome(leg)).leaving(leg.until() - done);
      core.onDone(lease, team.get(rank), outcome, Duration.ZERO, now);
      ask(team.get(rank), Optional.empty());
    }
  }

  private void report(String id, Lease lease, Duration waited) {
    if (slowness.getOrDefault(id, 0.0).isNaN()
        || revoked.getOrDefault(id, Set.of()).contains(lease.id())) {
      return;
    }
    Work work = lease.work();
    pushes += work instanceof Work.TrainShared ? 1 : 0;
    if (asksAhead) {
      ask(id, Optional.of(lease.id()));
    } else {
      after(1, () -> ask(id, Optional.empty()));
    }
    Outcome outcome =
        work instanceof Work.TrainModel leg && leg.assists()
            ? Outcome.Evaluated.of(List.of())
            : work instanceof Work.TrainModel leg && diverges.test(leg)
                ? Outcome.Evaluated.of(
                    List.of(Objective.PERPLEXITY.report(Double.POSITIVE_INFINITY, 0)))
                : SmallSchedule.outcome(work);
    core.onDone(lease.id(), id, outcome, waited, now);
  }
}
