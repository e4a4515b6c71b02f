package org.actornas.languagemodel.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.ChoiceGraph;
import org.actornas.languagemodel.graph.LeaseState;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.model.DeviceDeltas;
import org.actornas.languagemodel.model.SharedNetwork;
import org.actornas.languagemodel.speed.TimeCost;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.actornas.worker.engine.Engine;

/**
 * Trains and evaluates cells with TensorFlow, on one shared model. In training, the hidden state
 * carries over from each minibatch to the next. At the end of the text, training returns to the
 * beginning and resets the hidden state to zero. Close the engine to free its native memory.
 */
public final class WorkerEngine implements Engine {

  private final EngineSettings settings;

  private final SharedNetwork model;
  private final int steps;
  private final int hidden;
  private final Streams training;
  private final Streams validation;
  private final Streams scoring;
  private final AtomicLong progress;
  private final ModelLeases leases;
  private final Optional<TimeCost> time;

  /** Does the leases that train one model with weights of its own. */
  @FunctionalInterface
  public interface ModelLeases {
    Outcome.Evaluated run(Work.TrainModel work, Listener listener);

    default void close() {}
  }

  /**
   * @param corpus the corpus, which must be long enough for a minibatch
   * @param model the engine closes it
   * @param progress a counter of processed tokens, which shows that a long task is advancing
   * @param leases the engine closes it
   * @param time empty if the time per token does not count
   */
  public WorkerEngine(
      EngineSettings settings,
      Corpus corpus,
      SharedNetwork model,
      AtomicLong progress,
      ModelLeases leases,
      Optional<TimeCost> time) {
    this.time = time;
    this.leases = leases;
    this.settings = settings;

    this.steps = settings.model().steps();
    this.hidden = settings.model().shape().sharedState();
    this.training = corpus.streams(Split.TRAIN, settings.model().batch());
    this.validation = corpus.streams(Split.VALID, settings.evaluationStreams());
    this.scoring = model.scoring(corpus, settings.scoring().streams());
    this.progress = progress;
    this.model = model;
  }

  @Override
  public void warmUp() {
    model.warmUp(training.at(0, steps), validation.at(0, steps));
  }

  @Override
  public void install(List<BlockValue> blocks) {
    model.write(blocks);
  }

  @Override
  public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
    if (model.deviceDeltas().isEmpty()) {
      return advance(work, trainMinibatches(work, listener), base, model.reader());
    }
    DeviceDeltas deltas = model.deviceDeltas().orElseThrow();
    base.forEach(block -> deltas.mark(block.name()));
    listener.stepsBegin();
    Outcome.Trained outcome = trainMinibatches(work, listener);
    listener.stepsEnd();
    return Training.of(work, outcome, base, block -> deltas.take(block.name(), work.inRound()));
  }

  private Outcome.Trained trainMinibatches(Work.TrainShared work, Listener listener) {
    StreamCursor cursor = work.cursor();
    int position = cursor.position();
    model.resume(cursor.carry());
    long step = work.firstStep();
    int minibatches = work.architectures().size();
    int begun = 0;
    for (Architecture architecture : work.architectures()) {
      if (++begun == minibatches) {
        listener.nearlyDone();
      }
      if (position + steps > training.length()) {
        position = 0;
        model.state().forget();
      }
      model.limitDepth(settings.depthAt(step));
      RecurrentCell cell = settings.cells().cell(architecture);
      Minibatch minibatch = training.at(position, steps);
      int next = position + steps;
      if (begun < minibatches && next + steps <= training.length()) {
        model.announce(
            settings.cells().cell(work.architectures().get(begun)), () -> training.at(next, steps));
      }
      if (work.mixture().isEmpty()) {
        model.enqueue(cell, minibatch, work.learningRate(), step++);
      } else {
        model.enqueueMixture(work.mixture(), cell, minibatch, work.learningRate(), step++);
      }
      position += steps;
      progress.addAndGet((long) training.batch() * steps);
    }
    LeaseState.Totals totals = model.state().totals();
    StreamCursor next = new StreamCursor(cursor.id(), position, model.suspend());
    return new Outcome.Trained(
        totals.loss() / (minibatches - totals.dropped()), minibatches, totals.dropped(), next);
  }

  @Override
  public Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener) {
    // Use only full minibatches, because the shorter last one would give noisier rewards.
    int index = (int) (work.minibatch() % (validation.length() / steps));
    Minibatch minibatch = validation.at(index * steps, steps);
    model.limitDepth(settings.depthAt(work.minibatch()));
    List<Report> reports = new ArrayList<>();
    List<Double> gradients = new ArrayList<>();
    boolean withChoices = settings.evaluatesChoices() && work.mixture().isEmpty();
    for (List<RecurrentCell> cells :
        work.architectures().stream()
            .map(settings.cells()::cell)
            .gather(Gatherers.windowFixed(withChoices ? 1 : model.cellsAtOnce()))
            .toList()) {
      if (reports.size() + cells.size() == work.architectures().size()) {
        listener.nearlyDone();
      }
      if (withChoices) {
        RecurrentCell cell = cells.getFirst();
        ChoiceGraph.Scored scored = model.evaluateChoices(cell, minibatch);
        reports.add(charged(cell, rewarded(cell, Math.exp(scored.loss()))));
        gradients.addAll(
            time.map(cost -> cost.chargedGradients(cell, scored.gradients()))
                .orElse(scored.gradients()));
      } else {
        Iterator<MinibatchScore> scores =
            model
                .evaluate(
                    cells, minibatch, Collections.nCopies(cells.size(), zeroState(validation)))
                .iterator();
        cells.forEach(
            cell -> reports.add(charged(cell, rewarded(cell, scores.next().perplexity()))));
      }
      progress.addAndGet((long) cells.size() * minibatch.targets().length);
    }
    if (!work.mixture().isEmpty()) {
      RecurrentCell like = settings.cells().cell(work.architectures().get(0));
      // the controller expects a gradient with each cell
      Collections.nCopies(
              reports.size(), model.evaluateMixture(work.mixture(), like, minibatch).gradients())
          .forEach(gradients::addAll);
    }
    return new Outcome.Evaluated(reports, minibatch.targets().length, weightsVersion, gradients);
  }

  /** The report on a cell of a controller step. */
  private Report rewarded(RecurrentCell cell, double perplexity) {

    return Objective.PERPLEXITY.report(perplexity, settings.reward().of(cell, perplexity));
  }

  /** The report on a final candidate, from which no policy learns. */
  private Report unrewarded(RecurrentCell cell, double perplexity) {
    return charged(cell, Objective.PERPLEXITY.report(perplexity, 0));
  }

  private Report charged(RecurrentCell cell, Report report) {
    return time.map(cost -> cost.charged(cell, report)).orElse(report);
  }

  @Override
  public double loss(Outcome.Evaluated outcome) {
    return outcome.reports().stream()
        .mapToDouble(report -> Math.log(Objective.PERPLEXITY.of(report)))
        .average()
        .orElse(Double.NaN);
  }

  @Override
  public Outcome.Evaluated score(Work.Score work, long weightsVersion, Listener listener) {
    List<RecurrentCell> cells = work.architectures().stream().map(settings.cells()::cell).toList();
    List<float[]> carries = new ArrayList<>(Collections.nCopies(cells.size(), zeroState(scoring)));
    List<Minibatch> text =
        scoring
            .pass(steps)
            .subList(0, Math.min(settings.scoring().minibatches(), scoring.minibatchCount(steps)));
    int[] lengths = text.stream().mapToInt(minibatch -> minibatch.targets().length).toArray();
    Race race =
        new Race(
            cells.stream()
                .mapToDouble(cell -> time.map(cost -> cost.handicap(cell)).orElse(0.0))
                .toArray(),
            lengths);
    long tokens = 0;
    boolean isNearlyDone = false;
    for (List<Integer> round = race.round(); !round.isEmpty(); round = race.round()) {
      if (!isNearlyDone
          && (round.size() <= Work.Score.FINALISTS || race.next(round.get(0)) == text.size() - 1)) {
        isNearlyDone = true;
        listener.nearlyDone();
      }
      Map<Integer, MinibatchScore> scores = scoreNext(round, race, cells, text, carries);
      for (int cell : round) {
        MinibatchScore evaluation = Objects.requireNonNull(scores.get(cell));
        race.add(cell, evaluation.totalLoss());
        carries.set(cell, evaluation.carry());
        tokens += evaluation.tokens();
      }
    }
    return new Outcome.Evaluated(
        IntStream.range(0, cells.size())
            .mapToObj(
                cell ->
                    unrewarded(
                        cells.get(cell), Math.exp(race.loss(cell) / IntStream.of(lengths).sum())))
            .toList(),
        tokens / cells.size(),
        weightsVersion);
  }

  /**
   * Scores each cell of a round on its next minibatch. Returns the scores by the cells' numbers.
   */
  private Map<Integer, MinibatchScore> scoreNext(
      List<Integer> round,
      Race race,
      List<RecurrentCell> cells,
      List<Minibatch> text,
      List<float[]> carries) {
    // Copies of a cell have the same state at the same minibatch.
    Map<Integer, Map<RecurrentCell, List<Integer>>> byMinibatch =
        round.stream()
            .collect(
                Collectors.groupingBy(
                    race::next,
                    TreeMap::new,
                    Collectors.groupingBy(cells::get, LinkedHashMap::new, Collectors.toList())));
    Map<Integer, MinibatchScore> scores = new HashMap<>();
    byMinibatch.forEach(
        (next, distinct) -> {
          Minibatch minibatch = text.get(next);
          model.limitDepth(settings.depthAt(next));
          for (List<List<Integer>> call :
              distinct.values().stream()
                  .gather(Gatherers.windowFixed(model.cellsAtOnce()))
                  .toList()) {
            List<Integer> firsts = call.stream().map(List::getFirst).toList();
            List<MinibatchScore> scored =
                model.evaluate(
                    firsts.stream().map(cells::get).toList(),
                    minibatch,
                    firsts.stream().map(carries::get).toList());
            for (int i = 0; i < call.size(); i++) {
              for (int copy : call.get(i)) {
                scores.put(copy, scored.get(i));
                progress.addAndGet(minibatch.targets().length);
              }
            }
          }
        });
    return scores;
  }

  @Override
  public Outcome.Evaluated trainModel(Work.TrainModel work, Listener listener) {
    Outcome.Evaluated done = leases.run(work, listener);
    if (!work.isRetraining()) {
      return done; // a finalist keeps the time per token that it had as a candidate
    }
    RecurrentCell cell = settings.cells().cell(work.architectures().get(0));
    return new Outcome.Evaluated(List.of(charged(cell, done.reports().get(0))), done.tokens(), 0);
  }

  private float[] zeroState(Streams streams) {
    return new float[streams.batch() * hidden];
  }

  @Override
  public void close() {
    leases.close();
    model.close();
  }
}
