package org.actornas.programs.supernet;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.KeptWeights;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.JointWeights;
import org.actornas.worker.engine.StepMeter;
import org.actornas.worker.engine.Trainable;

/** Trains one architecture from scratch, at a rate that falls linearly to 0. */
final class TrainableSubnet implements Trainable {

  private static final String BLOCKS = "blocks.bin";
  private static final int STEPS_PER_REQUEST = 1000;

  private final ProgramModel model;
  private final SupernetEngine.Settings settings;
  private final Engine.Listener worker;
  private final String choices;
  private final Work.TrainModel work;
  private final TrainingRules rules;

  /** Empty if the last weights count, or if another worker validates the model. */
  private final Optional<BestWeights> best;

  /** At least the blocks that differ from the untrained model's. */
  private final Map<BlockName, float[]> blocks = new TreeMap<>();

  /** The steps that the loaded blocks have had. */
  private long from;

  private long untrained;
  private boolean teamMemorizes;

  TrainableSubnet(
      ProgramModel model,
      SupernetEngine.Settings settings,
      Work.TrainModel work,
      Engine.Listener worker) {
    this.worker = worker;
    this.model = model;
    this.settings = settings;
    this.choices = settings.json().apply(work.architectures().get(0));
    this.work = work;
    this.rules = settings.training().rules();
    this.best =
        Optional.of(new BestWeights(settings.objectives(), settings.progress()))
            .filter(any -> rules.keepsBest() && !work.assists() && !work.isRetraining());
  }

  @Override
  public void load(Path state) throws IOException {
    Map<BlockName, float[]> saved = BlockFile.read(state.resolve(BLOCKS), settings.progress());
    if (best.isPresent()) {
      best.get().load(state, saved);
    }
    teamMemorizes = work.assists() && BestWeights.memorizesIn(state);
    blocks.putAll(saved);
    from = work.from();
  }

  @Override
  public Report train() {
    model.hold(blocks);
    Optional<DataParallel> team = work.team();
    long steps = team.map(own -> own.steps(work.until() - from)).orElse(work.until() - from);
    long period = team.map(DataParallel::period).orElse(STEPS_PER_REQUEST);
    Optional<JointWeights> joint = team.map(any -> join());
    long dropped = 0;
    long taken = 0;
    double loss = Double.NaN;
    worker.stepsBegin();
    while (taken < steps && untrained == 0) {
      long first = taken;
      long due =
          best.isEmpty() ? work.until() : model.validations().after(minibatchesAfter(first, steps));
      // the workers of a team have common weights only when they have met
      long end = Math.min(Math.min(steps, first + period), team.isEmpty() ? due - from : steps);
      List<ProgramModel.Step> list =
          LongStream.range(first, end).mapToObj(step -> step(step, steps)).toList();
      Map<BlockName, float[]> changed = new HashMap<>();
      ProgramModel.Losses losses;
      try {
        losses =
            model.train(
                list,
                Optional.of(ownTraining(minibatchesAfter(first, steps))),
                joint.isPresent() ? changed::put : blocks::put);
      } catch (ProgramModel.DivergedException e) {
        joint.ifPresent(weights -> weights.meet(from + end, Map.of()));
        return Report.failed(String.valueOf(e.getMessage()));
      }
      if (joint.isPresent()) {
        blocks.putAll(changed);
        // without any delta, the others would take the training for diverged
        changed.computeIfAbsent(
            new BlockName(model.description().weights().firstKey()), blocks::get);
        Map<BlockName, float[]> mean = joint.get().meet(from + end, changed);
        if (mean.isEmpty()) {
          return Report.failed("The training has diverged on another worker");
        }
        blocks.putAll(mean);
        model.hold(blocks);
      }
      dropped += losses.dropped();
      taken = end;
      loss = losses.mean();
      long done = minibatchesAfter(end, steps);
      untrained = worker.endsEarly() && done > work.from() ? work.until() - done : 0;
      worker.stepped(new StepMeter.Steps(done, list.size(), 0, loss, Double.NaN, end == steps));
      if (done >= due && end < steps && untrained == 0) {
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
    Report last = validate(work.until() - untrained, loss);
    return best.isEmpty() || last.hasFailed()
        ? last
        : best.get().report(model.validations().pass());
  }

  private Report validate(long done, double loss) {
    Report report =
        model.evaluate(
            choices, Optional.empty(), best.map(any -> ownTraining(done)), settings::report);
    best.ifPresent(own -> own.offer(done, report, loss, blocks));
    return report;
  }

  private ProgramModel.OwnTraining ownTraining(long minibatches) {
    return new ProgramModel.OwnTraining(
        minibatches,
        work.rateFactor() * rules.rateFactor(),
        rules.designs(),
        // at the end, the rate has fallen and the weights are as steady as their average
        averages() && minibatches < work.total(),
        rules.designs() && best.map(BestWeights::memorizes).orElse(teamMemorizes),
        rules.soapSize());
  }

  private boolean averages() {
    return rules.designs() && best.isPresent();
  }

  @Override
  public long untrained() {
    return untrained;
  }

  private long minibatchesAfter(long taken, long steps) {
    return from + taken * (work.until() - from) / steps;
  }

  private JointWeights join() {
    blocks.putAll(model.dump());
    Map<BlockName, float[]> weights = new HashMap<>(blocks);
    weights.keySet().removeIf(model.description()::isState);
    return new JointWeights(worker, weights, model.description()::columnsOf, 0);
  }

  /** Returns one of this worker's steps. Workers that share a work take minibatches in turns. */
  private ProgramModel.Step step(long index, long steps) {
    long number =
        work.team().map(own -> (from + index) * own.workers() + own.rank()).orElse(from + index);
    long done = minibatchesAfter(index, steps);
    double rate = work.rateFactor() * work.cooling(done) * rules.rateAfter(done);
    double average = averages() ? TrainingRules.shareInAverage(from + index) : 0;
    return new ProgramModel.Step(number, rate, (double) done / work.total(), average, choices);
  }

  @Override
  public void save(Path state) throws IOException {
    BlockFile.write(state.resolve(BLOCKS), blocks, settings.progress());
    if (best.isPresent()) {
      best.get().save(state, blocks);
    }
  }

  @Override
  public Report export(Report validated, Path folder) throws IOException {
    Optional<KeptWeights> kept = KeptWeights.in(validated);
    best.filter(own -> !own.areAmong(blocks)).ifPresent(own -> model.hold(own.blocks()));
    Map<String, Double> numbers =
        model.export(
            choices,
            kept.map(one -> ownTraining(one.minibatches())),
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
    return kept.map(one -> one.addedTo(report)).orElse(report);
  }
}
