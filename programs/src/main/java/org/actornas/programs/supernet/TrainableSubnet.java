package org.actornas.programs.supernet;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.supernet.ProgramModel.Changes;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.transfer.FolderShelf;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.JointWeights;
import org.actornas.worker.engine.StepMeter;
import org.actornas.worker.engine.Trainable;

/** Trains one architecture from scratch, at a rate that falls linearly to 0. */
final class TrainableSubnet implements Trainable {

  private static final String BLOCKS = "blocks.bin";
  private static final int STEPS_PER_REQUEST = 1000;

  /** A heap with room for this many states can keep one while it is saved. */
  private static final int STATES_IN_HEAP = 6;

  private final ProgramModel model;
  private final ValidatedModel validated;
  private final boolean isKept;
  private final SupernetEngine.Settings settings;
  private final Engine.Listener worker;
  private final String choices;
  private final Work.TrainModel work;
  private final TrainingRules rules;

  /** Empty if the last weights count, or if another worker validates the model. */
  private final Optional<BestWeights> best;

  /** At least the blocks that differ from the untrained model's. */
  private final Map<BlockName, float[]> blocks;

  /** The blocks of each file of the state that is being loaded. */
  private final Map<String, Map<BlockName, float[]>> arrived = new HashMap<>();

  private Optional<JointWeights> joint = Optional.empty();
  private ProgramModel.Losses tallied = ProgramModel.Losses.NONE;
  private boolean isSaved;

  /** The steps that the loaded blocks have had. */
  private long from;

  private long untrained;
  private boolean teamMemorizes;

  /** What a worker has of a model after it has saved the state of that name. */
  record Kept(String state, Map<BlockName, float[]> blocks, Optional<BestWeights> best) {

    /** An assistant begins with the moments of the lease's holder. */
    boolean suits(Work.TrainModel next) {
      return next.continues()
          && !next.assists()
          && state.equals(Work.TrainModel.state(next.name(), next.from()));
    }
  }

  /**
   * @param kept empty unless it suits the work
   */
  TrainableSubnet(
      ProgramModel model,
      ValidatedModel validated,
      Optional<Kept> kept,
      SupernetEngine.Settings settings,
      Work.TrainModel work,
      Engine.Listener worker) {
    this.worker = worker;
    this.model = model;
    this.settings = settings;
    this.choices = settings.json().apply(work.architectures().get(0));
    this.work = work;
    this.rules = settings.training().rules();
    this.validated = validated;
    this.isKept = kept.isPresent();
    this.blocks = kept.map(Kept::blocks).orElseGet(TreeMap::new);
    this.best =
        kept.flatMap(Kept::best)
            .or(() -> Optional.of(new BestWeights(settings.objectives())))
            .filter(any -> !work.assists() && !work.isRetraining());
  }

  @Override
  public boolean recall() {
    from = isKept ? work.from() : 0;
    return isKept;
  }

  /** Empty unless this worker has saved a training that goes on. */
  Optional<Kept> kept() {
    return Optional.of(
            new Kept(Work.TrainModel.state(work.name(), work.until() - untrained), blocks, best))
        .filter(any -> isSaved);
  }

  @Override
  public Map<String, FolderShelf.Reader> readers() {
    return Map.of(
        BLOCKS,
        reader(BLOCKS),
        BestWeights.BLOCKS,
        best.isEmpty() ? in -> {} : reader(BestWeights.BLOCKS));
  }

  private FolderShelf.Reader reader(String file) {
    return in -> arrived.put(file, BlockFile.read(in, settings.progress()));
  }

  @Override
  public void load(Path state, long minibatches) throws IOException {
    Map<BlockName, float[]> saved = arrived.get(BLOCKS);
    if (saved == null) {
      throw new NoSuchFileException(BLOCKS);
    }
    if (best.isPresent()) {
      best.get().load(state, arrived.getOrDefault(BestWeights.BLOCKS, saved));
    }
    teamMemorizes = work.assists() && BestWeights.memorizesIn(state);
    validated.load(state);
    blocks.putAll(saved);
    from = minibatches;
  }

  @Override
  public Report train() {
    arrived.clear();
    model.hold(blocks);
    joint = work.team().map(any -> join());
    try {
      return trainAndValidate();
    } catch (ProgramModel.DivergedException e) {
      return Report.failed(String.valueOf(e.getMessage()));
    }
  }

  private Report trainAndValidate() {
    long period = work.team().map(DataParallel::period).orElse(STEPS_PER_REQUEST);
    long dropped = 0;
    long taken = 0;
    double loss = Double.NaN;
    if (from == 0 && rules.extracts() && best.isPresent()) {
      validate(0, loss);
    }
    worker.stepsBegin();
    while (taken < steps() && untrained == 0) {
      long due = best.isEmpty() ? work.until() : model.validations().after(minibatchesAfter(taken));
      // the workers of a team have common weights only when they have met
      long end =
          Math.min(Math.min(steps(), taken + period), joint.isEmpty() ? due - from : steps());
      ProgramModel.Losses losses = take(taken, end).orElse(null);
      if (losses == null) {
        return Report.failed("The training has diverged on another worker");
      }
      dropped += losses.dropped();
      taken += losses.steps();
      loss = losses.mean();
      long done = minibatchesAfter(taken);
      untrained = worker.endsEarly() && done > work.from() ? work.until() - done : 0;
      tally(done, losses, taken == steps() || untrained > 0);
      if (done >= due && taken < steps() && untrained == 0) {
        validate(done, loss);
        worker.stepsBegin();
      }
    }
    if (10 * dropped > taken) {
      return Report.failed("The program skipped %d of %d steps".formatted(dropped, taken));
    }
    if (work.assists()) {
      return Report.of(0, List.of());
    }
    long done = work.until() - untrained;
    model.fetch(done < work.total() ? Changes.ALL : Changes.MODEL, blocks::put);
    Report last = validate(done, loss);
    return best.isEmpty() || last.hasFailed()
        ? last
        : best.get().report(model.validations().pass());
  }

  /**
   * Takes some of this worker's steps, or fewer if the lease ends early, and then meets the team.
   * Empty if the training has diverged on another worker.
   */
  private Optional<ProgramModel.Losses> take(long first, long end) {
    Map<BlockName, float[]> changed = new HashMap<>();
    ProgramModel.Losses losses;
    tallied = ProgramModel.Losses.NONE;
    try {
      losses =
          model.train(
              LongStream.range(first, end).mapToObj(this::step).toList(),
              Optional.of(ownTraining(minibatchesAfter(first))),
              part -> {
                long done = minibatchesAfter(first + part.steps());
                tally(done, part, false);
                return worker.isAskedToEnd() && done > work.from();
              },
              joint.isPresent() ? changed::put : blocks::put);
      if (joint.isEmpty()) {
        return Optional.of(losses);
      }
      model.fetch(Changes.WEIGHTS, changed::put);
    } catch (ProgramModel.DivergedException e) {
      joint.ifPresent(weights -> weights.meet(from + end, Map.of()));
      throw e;
    }
    blocks.putAll(changed);
    // without any delta, the others would take the training for diverged
    changed.computeIfAbsent(new BlockName(model.description().weights().firstKey()), blocks::get);
    Map<BlockName, float[]> mean = joint.get().meet(from + end, changed);
    blocks.putAll(mean);
    model.replace(mean);
    return Optional.of(losses).filter(any -> !mean.isEmpty());
  }

  /** Reports the steps of a request that the worker does not know yet. */
  private void tally(long done, ProgramModel.Losses losses, boolean areLast) {
    int count = Math.max(0, losses.steps() - tallied.steps());
    worker.stepped(
        new StepMeter.Steps(done, count, 0, losses.meanAfter(tallied), losses.rate(), areLast));
    tallied = losses;
  }

  private Report validate(long done, double loss) {
    Optional<Path> folder =
        done < work.total() && !work.isRetraining()
            ? Optional.of(validated.candidate())
            : Optional.empty();
    ProgramModel.Measured measured =
        model.evaluate(
            choices,
            Optional.empty(),
            best.map(any -> ownTraining(done)),
            folder,
            settings::report);
    best.ifPresentOrElse(
        own -> own.offer(done, measured, loss, done == work.total(), this::accept), this::accept);
    return measured.report();
  }

  /** Makes the model that has just been validated the one that counts, and returns its blocks. */
  private Map<BlockName, float[]> accept() {
    validated.accept();
    model.fetch(Changes.MODEL, blocks::put);
    return blocks;
  }

  private ProgramModel.OwnTraining ownTraining(long minibatches) {
    return new ProgramModel.OwnTraining(
        minibatches,
        work.rateFactor() * rules.rate().factor(),
        rules.designs(),
        // at the end, the rate has fallen and the weights are as steady as their average
        averages() && minibatches < work.total(),
        best.map(BestWeights::memorizes).orElse(teamMemorizes),
        rules.soapSize(),
        work.costs());
  }

  private boolean averages() {
    return rules.designs() && best.isPresent();
  }

  @Override
  public long untrained() {
    return untrained;
  }

  /** The steps that this worker takes in the whole lease. */
  private long steps() {
    return work.team().map(own -> own.steps(work.until() - from)).orElse(work.until() - from);
  }

  private long minibatchesAfter(long taken) {
    return from + taken * (work.until() - from) / steps();
  }

  private JointWeights join() {
    if (!model.description().weights().keySet().stream()
        .map(BlockName::new)
        .allMatch(blocks::containsKey)) {
      blocks.putAll(model.dump());
    }
    Map<BlockName, float[]> weights = new HashMap<>(blocks);
    weights.keySet().removeIf(model.description()::isState);
    return new JointWeights(worker, weights, model.description()::columnsOf, rules.teamMomentum());
  }

  /** Returns one of this worker's steps. Workers that share a work take minibatches in turns. */
  private ProgramModel.Step step(long index) {
    long number =
        work.team().map(own -> (from + index) * own.workers() + own.rank()).orElse(from + index);
    long done = minibatchesAfter(index);
    double rate = work.rateFactor() * rules.rate().after(done);
    double average = averages() ? TrainingRules.shareInAverage(from + index) : 0;
    return new ProgramModel.Step(number, rate, (double) done / work.total(), average, choices);
  }

  @Override
  public Map<String, FolderShelf.Content> save(Path state) throws IOException {
    Map<String, FolderShelf.Content> files = new TreeMap<>(Map.of(BLOCKS, BlockFile.of(blocks)));
    if (best.isPresent()) {
      files.putAll(best.get().save(state, blocks));
    }
    validated.save(state);
    isSaved = true;
    return files;
  }

  @Override
  public boolean savesInBackground() {
    long bytes = blocks.values().stream().mapToLong(block -> BlockBytes.size(block, false)).sum();
    return STATES_IN_HEAP * bytes <= Runtime.getRuntime().maxMemory();
  }

  @Override
  public Report export(Report validated, Path folder) throws IOException {
    Optional<Long> kept = Optional.of(validated.training().kept()).filter(step -> step >= 0);
    best.filter(own -> !own.areAmong(blocks)).ifPresent(own -> model.hold(own.blocks()));
    Map<String, Double> numbers =
        model.export(
            choices,
            kept.map(this::ownTraining),
            Files.createDirectories(RunFile.BEST.in(folder)),
            SupernetResult.numbers(validated, settings.objectives().main()));
    Report report = settings.report(numbers);
    if (report.hasFailed()) { // a new training would end in the same way
      throw new ExplainedFailureException("The saved model is unusable. " + report.failure());
    }
    numbers.values().removeIf(value -> !Double.isFinite(value));
    Files.writeString(
        RunFile.TRAINING_RESULT.in(folder),
        new JsonMapper()
                .writerWithDefaultPrettyPrinter()
                .writeValueAsString(new SupernetResult(work.total(), numbers, validated))
            + "\n");
    return report.with(validated.training());
  }
}
