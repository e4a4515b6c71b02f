package org.actornas.programs.supernet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.actornas.programs.output.MetricAccumulator;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.transfer.FolderShelf;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.ResumableTraining;

/** Does a worker's tasks with the supernet of a user's program. */
public final class SupernetEngine implements Engine {

  /**
   * What the engine knows of the search.
   *
   * @param json writes the choices that the program gets
   * @param shelf keeps the states of finalists
   * @param progress shows the worker that the lease advances
   */
  public record Settings(
      SupernetProblem.Training training,
      Objectives objectives,
      Function<Architecture, String> json,
      FolderShelf shelf,
      Runnable progress) {

    /** A number that is not finite fails one trial, but a missing one would fail them all. */
    Report report(Map<String, Double> numbers) {
      Scoring scoring = new Scoring(objectives, true, "step", TrialSettings.Score.LAST);
      MetricAccumulator metrics =
          new MetricAccumulator(scoring, "The program's evaluation gave", (step, result) -> {});
      metrics.add(OptionalDouble.empty(), numbers);
      Report report = metrics.result();
      if (!numbers.keySet().containsAll(scoring.names())) {
        throw new ExplainedFailureException(
            report.failure() + ". Return each number that objectives and constraints name");
      }
      return report.withFactsApart();
    }
  }

  private final SupernetChannel program;
  private final ProgramModel model;
  private final Settings settings;
  private final OwnOptimizer optimizer;
  private final ValidatedModel validated;
  private final ResumableTraining training;

  /** The model of the latest lease, whose next one need not load it. */
  private Optional<TrainableSubnet.Kept> kept = Optional.empty();

  /** The shared weights. The arrays are those of the worker's replica, so they cost no memory. */
  private final Map<BlockName, float[]> shared = new TreeMap<>();

  /**
   * @param copies the run's folder of saved states on this node, which is cleared when it ends
   */
  public SupernetEngine(SupernetChannel program, Settings settings, Path copies) {
    this.program = program;
    this.model = new ProgramModel(program, settings.training());
    this.settings = settings;
    this.validated =
        new ValidatedModel(
            copies
                .toAbsolutePath()
                .resolve(Work.TrainModel.PREFIX + program.folder().getFileName()));
    this.optimizer = new OwnOptimizer();
    this.training =
        new ResumableTraining(settings.shelf(), program.folder(), copies, settings.progress());
  }

  @Override
  public List<BlockValue> initialValues() {
    model.hold(Map.of());
    Map<BlockName, float[]> blocks = hasSeparateModels() ? new TreeMap<>() : model.dump();
    blocks.put(OpenSupernet.DESCRIPTION, model.description().toBlock());
    return blocks.entrySet().stream()
        .map(block -> new BlockValue(block.getKey(), 0, block.getValue()))
        .toList();
  }

  private boolean hasSeparateModels() {
    return trainsTrials() || settings.training().rules().extracts();
  }

  private boolean trainsTrials() {
    return settings.training().trialMinibatches() > 0;
  }

  @Override
  public void install(List<BlockValue> blocks) {
    for (BlockValue block : blocks) {
      if (block.name().equals(OpenSupernet.DESCRIPTION)) {
        model.expect(ModelDescription.ofBlock(block.values()));
      } else {
        shared.put(block.name(), block.values());
      }
    }
  }

  /** Outside a round the result has values, because a sum with a delta would be rounded. */
  @Override
  public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
    try {
      return trainShared(work, base, listener);
    } catch (RuntimeException e) {
      optimizer.forget();
      throw e;
    }
  }

  private Training trainShared(Work.TrainShared work, List<BlockValue> base, Listener listener) {
    kept = Optional.empty();
    program.sendOutput();
    shared.clear(); // it may have new state blocks of a push that never arrived
    install(base);
    optimizer.begin(work, shared);
    model.hold(optimizer.among(shared));
    Map<BlockName, BlockValue> before =
        base.stream().collect(Collectors.toMap(BlockValue::name, block -> block));
    List<BlockDelta> deltas = new ArrayList<>();
    List<BlockValue> values = new ArrayList<>();
    BiConsumer<BlockName, float[]> changed =
        (name, trained) -> {
          BlockValue old = before.get(name);
          if (model.description().isState(name)) {
            optimizer
                .changed(work, name, trained)
                .ifPresent(stored -> values.add(replacement(stored, before, trained)));
          } else if (old != null && Arrays.equals(old.values(), trained)) {
            return;
          } else if (old != null && work.inRound()) {
            deltas.add(BlockDelta.between(old, trained, model.description().columnsOf(name)));
          } else {
            values.add(replacement(name, before, trained));
          }
        };
    listener.stepsBegin();
    ProgramModel.Losses losses = model.train(steps(work), Optional.empty(), any -> false, changed);
    listener.stepsEnd();
    model.fetch(ProgramModel.Changes.ALL, changed);
    deltas.forEach(delta -> shared.remove(delta.name()));
    install(values);
    Outcome.Trained outcome =
        new Outcome.Trained(
            losses.mean(), work.architectures().size(), losses.dropped(), work.cursor());
    return new Training(outcome, deltas, values, work.inRound());
  }

  private static BlockValue replacement(
      BlockName name, Map<BlockName, BlockValue> before, float[] values) {
    BlockValue old = before.get(name);
    return new BlockValue(name, old == null ? BlockValue.ABSENT : old.version(), values);
  }

  private List<ProgramModel.Step> steps(Work.TrainShared work) {
    // the program gets the rate as the user wrote it: 0.1, and not 0.10000000149
    double rate = Double.parseDouble(Float.toString(work.learningRate()));
    List<ProgramModel.Step> steps = new ArrayList<>();
    for (Architecture architecture : work.architectures()) {
      long number = work.firstStep() + steps.size();
      double own = rate * settings.training().rules().rate().after(number);
      steps.add(
          new ProgramModel.Step(number, own, Double.NaN, 0, settings.json().apply(architecture)));
    }
    return steps;
  }

  @Override
  public Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener) {
    return measure(work, Optional.of(work.minibatch()), weightsVersion);
  }

  @Override
  public Outcome.Evaluated score(Work.Score work, long weightsVersion, Listener listener) {
    return measure(work, Optional.empty(), weightsVersion);
  }

  private Outcome.Evaluated measure(Work work, Optional<Long> batch, long weightsVersion) {
    if (trainsTrials()) {
      program.sendOutput();
    } else {
      model.chooseSupernet();
      model.hold(optimizer.among(shared));
    }
    Map<Architecture, Report> known = new HashMap<>();
    List<Report> reports = new ArrayList<>();
    for (Architecture architecture : work.architectures()) {
      reports.add(
          known.computeIfAbsent(architecture, one -> report(settings.json().apply(one), batch)));
    }
    return new Outcome.Evaluated(reports.stream().map(model::signed).toList(), 0, weightsVersion);
  }

  private Report report(String choices, Optional<Long> batch) {
    return trainsTrials()
        ? ShortTraining.run(model, choices, settings)
        : model
            .evaluate(choices, batch, Optional.empty(), Optional.empty(), settings::report)
            .report();
  }

  @Override
  public Outcome.Evaluated trainModel(Work.TrainModel work, Listener listener) {
    program.sendOutput();
    if (hasSeparateModels()) {
      model.choose(settings.json().apply(work.architectures().get(0)));
    }
    // The others of a team load the state, so its holder needs the same one.
    Optional<TrainableSubnet.Kept> own =
        kept.filter(last -> last.suits(work) && (work.team().isEmpty() || training.awaitSave()));
    kept = Optional.empty();
    if (own.isEmpty()) {
      validated.clear();
    }
    TrainableSubnet subnet =
        new TrainableSubnet(
            model,
            validated,
            own,
            settings,
            work.withRetrainingLength(settings.training().retrainMinibatches()),
            listener);
    Report report = training.run(work, subnet);
    kept = subnet.kept();
    return Outcome.Evaluated.of(List.of(model.signed(report))).leaving(subnet.untrained());
  }

  @Override
  public void close() {
    training.awaitSave();
    program.close();
    validated.clear();
  }
}
