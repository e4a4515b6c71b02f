package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.actornas.controller.Cells;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.StaleStep;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.PolicyUpdate;

/**
 * Runs a {@link SearchSchedule} with a simulated policy, workers and memory buffer. The policy
 * proposes the numbered {@link Cells} in order, and the workers finish in random order. All
 * requests and events are recorded.
 */
public final class ScriptedSearch {
  static final int EPOCHS = 6;
  static final int MINIBATCHES = 5;
  static final int STEPS = 4;
  static final int CELLS = 2;
  static final int CANDIDATES = 7;

  /**
   * From epoch 2 on, each epoch adds 3 cells to the buffer. Once the buffer holds 7 cells, each
   * epoch replaces 2 of them. Controller steps read the buffer from epoch 3 on.
   */
  static final MemorySchedule MEMORY = new MemorySchedule(2, 3, 7, 2, 3, 5);

  public final SearchSchedule state;
  final List<Next> asked = new ArrayList<>();
  final List<SearchEvent> events = new ArrayList<>();
  final List<Task> tasks = new ArrayList<>();
  public final List<Trial> history = new ArrayList<>();
  final List<EpochSummary> epochs = new ArrayList<>();
  final List<StaleStep> stale = new ArrayList<>();
  private final SplittableRandom random;
  private long policyVersion;
  private boolean isBusy;

  /**
   * @param seed determines the order in which workers finish
   */
  public ScriptedSearch(SearchSchedule state, long seed) {
    this.state = state;
    this.random = new SplittableRandom(seed);
  }

  /** Returns a search that continues from {@code other}, a copy of the current state. */
  ScriptedSearch with(SearchSchedule other, long seed) {
    ScriptedSearch next = new ScriptedSearch(other, seed);
    next.policyVersion = policyVersion;
    return next;
  }

  /** Creates a new search of the sizes above. */
  public static ScriptedSearch of(int lag, boolean usesMemory, long seed) {
    return new ScriptedSearch(state(lag, usesMemory), seed);
  }

  static SearchSchedule state(int lag, boolean usesMemory) {
    return state(settings(lag), usesMemory);
  }

  public static SearchSchedule state(SearchSettings settings, boolean usesMemory) {
    return state(settings, usesMemory, Optional.empty());
  }

  static SearchSchedule state(
      SearchSettings settings, boolean usesMemory, Optional<FinalsPlan> finals) {
    return new SearchSchedule(
        settings,
        usesMemory,
        0,
        new Subject(
            Objectives.PERPLEXITY,
            id -> new StreamCursor(id, 0, new float[0]),
            OptionalDouble.empty(),
            finals,
            List.of(),
            ResultRules.USUAL,
            new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
        Optional.empty(),
        ScheduleLog.NONE);
  }

  static SearchSettings settings(int lag) {
    return settings(new Asynchrony(Schedule.ALTERNATING, lag, lag, 2));
  }

  static SearchSettings settings(Asynchrony asynchrony) {
    return settings(EPOCHS, asynchrony);
  }

  static SearchSettings settings(int epochs, Asynchrony asynchrony) {
    return settings(epochs, asynchrony, 0);
  }

  public static SearchSettings settings(int epochs, Asynchrony asynchrony, int retrained) {
    return new SearchSettings(
        epochs,
        new SearchSettings.SharedPhase(
            MINIBATCHES, 2, new SearchSettings.LearningRate(20, 0.5f, 2)),
        new SearchSettings.ControllerPhase(STEPS, CELLS, 80, 0.95f, OptionalInt.of(1), 12),
        asynchrony,
        MEMORY,
        new SearchSettings.Candidates(CANDIDATES, 3, retrained),
        Budget.NONE);
  }

  static Outcome.Evaluated evaluated(double... perplexities) {
    return new Outcome.Evaluated(
        DoubleStream.of(perplexities).mapToObj(each -> report(each, 80)).toList(), 100, 7);
  }

  /** The report of the recurrent engine, whose scale of rewards is 0 for final candidates. */
  static Report report(double perplexity, float scale) {
    return Objective.PERPLEXITY.report(
        perplexity, Double.isNaN(perplexity) ? 0 : scale / perplexity);
  }

  /** Returns the numbers from 0 to {@code end - 1}. */
  public static List<Long> range(int end) {
    return LongStream.range(0, end).boxed().toList();
  }

  /** Returns a distinct perplexity of at least 100 for each cell. */
  static double perplexity(Architecture cell) {
    int number = 0;
    for (int decision : cell.decisions()) {
      number = 4 * number + decision;
    }
    return 100 + number;
  }

  /** Runs the search to its end. */
  public ScriptedSearch play() {
    while (state.phase() != Phase.DONE) {
      step();
    }
    return this;
  }

  /** Runs the search until the given phase begins. */
  public ScriptedSearch playTo(Phase phase) {
    while (state.phase() != phase) {
      step();
    }
    return this;
  }

  /** Returns a snapshot from the middle of a phase, when some of its results have arrived. */
  public static SearchSnapshot midway(Phase phase) {
    SearchSettings settings = settings(2, new Asynchrony(Schedule.ALTERNATING, 2, 2, 2), 3);
    ScriptedSearch search = new ScriptedSearch(state(settings, true), 1).playTo(phase);
    for (int before = search.history.size(); search.history.size() == before; ) {
      search.step();
    }
    return search.snapshot();
  }

  public SearchSnapshot snapshot() {
    return state.snapshot();
  }

  /**
   * Advances the search by one event. If the search is waiting, a worker finishes an open task.
   * Otherwise the search receives the answer to its request.
   */
  void step() {
    Next next = state.next(() -> true);
    asked.add(next);
    if (next instanceof Next.Wait) {
      // sometimes leases other tasks first, without finishing them
      while (random.nextInt(3) == 0) {
        workFor(someOpenTask());
      }
      Task task = someOpenTask();
      workFor(task);
      happen(resultOf(task));
    } else {
      SearchEvent answer = answer(next);
      if (isBusy && !(next instanceof Next.EndEpoch)) {
        othersGoOn();
      }
      happen(answer);
    }
  }

  /** Lets workers finish tasks while the policy is busy. */
  ScriptedSearch busy() {
    isBusy = true;
    return this;
  }

  private void othersGoOn() {
    while (random.nextInt(2) == 0 && !state.openTasks().isEmpty()) {
      workFor(someOpenTask());
      if (random.nextBoolean() && !state.openTasks().isEmpty()) {
        finish(someOpenTask());
      }
    }
  }

  Work workFor(Task task) {
    return state.workFor(task, false, false);
  }

  /** Leases a task and returns its result. */
  public SearchEvent finish(Task task) {
    workFor(task);
    SearchEvent done = resultOf(task);
    happen(done);
    return done;
  }

  private void happen(SearchEvent event) {
    events.add(event);
    Effects effects = state.apply(event);
    tasks.addAll(effects.tasks());
    history.addAll(effects.history());
    stale.addAll(effects.stale());
  }

  private SearchEvent answer(Next next) {
    return switch (next) {
      case Next.Sample sample -> drawn(sample);
      case Next.Update update -> {
        policyVersion++;
        yield new SearchEvent.PolicyUpdated(
            new PolicyUpdate(
                PolicyUpdate.Outcome.APPLIED,
                update.counter(),
                update.remembered() == 0 ? OptionalDouble.empty() : OptionalDouble.of(20),
                3,
                1),
            1,
            update.results().steps());
      }
      case Next.EndEpoch end -> {
        epochs.add(end.epoch());
        yield new SearchEvent.EpochEnded();
      }
      default -> throw new IllegalStateException("nothing answers " + next);
    };
  }

  private SearchEvent drawn(Next.Sample sample) {
    List<Architecture> cells = Cells.cells(sample.firstCounter(), sample.count());
    List<Double> entropies = cells.stream().map(cell -> perplexity(cell) / 100).toList();
    return switch (sample.purpose()) {
      case TRAINING -> new SearchEvent.TrainingSampled(cells, 2);
      case STEP ->
          new SearchEvent.StepSampled(
              policyVersion,
              cells,
              entropies,
              cells.stream().map(cell -> -perplexity(cell) / 100).toList(),
              List.of());
      case MEMORY ->
          new SearchEvent.MemoryStored(
              sample.count(),
              Math.min(MEMORY.capacity(), state.progress().bufferSize() + sample.count()));
      case CANDIDATES -> new SearchEvent.CandidatesSampled(policyVersion, cells, entropies);
    };
  }

  private Task someOpenTask() {
    List<Task> open = state.openTasks();
    return open.get(random.nextInt(open.size()));
  }

  /** Returns the event for the result of a leased task. */
  SearchEvent resultOf(Task task) {
    Work work = state.workFor(task, false, false);
    Outcome outcome;
    if (work instanceof Work.TrainShared train) {
      int minibatches = train.architectures().size();
      StreamCursor from = train.cursor();
      outcome =
          new Outcome.Trained(
              4,
              minibatches,
              0,
              new StreamCursor(from.id(), from.position() + 10 * minibatches, new float[] {1}));
    } else {
      float scale = work instanceof Work.Evaluate ? 80 : 0;
      outcome =
          new Outcome.Evaluated(
              work.architectures().stream().map(cell -> report(perplexity(cell), scale)).toList(),
              100,
              7);
    }
    return SearchEvent.ofResult(task, "w", outcome);
  }

  /** Returns the sample requests with the given purpose, in order. */
  List<Next.Sample> samples(Next.Purpose purpose) {
    return asked.stream()
        .filter(next -> next instanceof Next.Sample sample && sample.purpose() == purpose)
        .map(Next.Sample.class::cast)
        .toList();
  }

  /** All requests of one type, in order. */
  <T extends Next> List<T> asked(Class<T> type) {
    return asked.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** The events of one type, in order. */
  <T extends SearchEvent> List<T> events(Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** The tasks of one type, in order of planning. */
  <T extends Task> List<T> tasks(Class<T> type) {
    return tasks.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
