package org.actornas.deploy.toy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.SearchConfig;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/**
 * A problem with shared weights that no module knows: which terms does a formula need to fit the
 * curve {@code 2 x + sin 5x}? Each term has one weight, and R squared judges the fit.
 */
public final class CurveFitting extends ProblemKind {
  private static final List<String> NAMES = List.of("line", "square", "wave");
  private static final List<DoubleUnaryOperator> TERMS =
      List.of(x -> x, x -> x * x, x -> Math.sin(5 * x));
  private static final List<BlockName> BLOCKS = NAMES.stream().map(BlockName::new).toList();
  private static final Objective R2 = new Objective("r2", Objective.Goal.MAX, 3);
  private static final int POINTS = 64;

  public CurveFitting() {
    super("curve", Keys.SHARED_WEIGHTS);
  }

  @Override
  public Problem problem(SearchConfig config) {
    return new Terms(config.search());
  }

  private record Terms(SearchSettings schedule) implements Problem, Workload, Supernet {
    @Override
    public SearchSpace space() {
      return new SearchSpace(
          NAMES.stream()
              .map(name -> new SearchSpace.Decision(name, List.of("off", "on")))
              .toList());
    }

    @Override
    public Objectives objectives() {
      return new Objectives(R2, Objectives.Span.STAGE);
    }

    @Override
    public Workload load() {
      return this;
    }

    @Override
    public Optional<Supernet> supernet() {
      return Optional.of(this);
    }

    @Override
    public Engine engine(Seat seat) {
      return new Formula(seat.progress());
    }

    @Override
    public Map<BlockName, BlockSize> blocks() {
      return new TreeMap<>(
          BLOCKS.stream().collect(Collectors.toMap(name -> name, name -> new BlockSize(1, 1))));
    }

    @Override
    public List<BlockValue> initialValues() {
      return BLOCKS.stream().map(name -> new BlockValue(name, 0, new float[1])).toList();
    }

    @Override
    public List<BlockName> touchedBy(List<Architecture> formulas) {
      return formulas.stream()
          .flatMap(one -> termsOf(one).mapToObj(BLOCKS::get))
          .distinct()
          .toList();
    }

    @Override
    public StreamCursor start(int id) {
      return new StreamCursor(id, id, new float[0]);
    }

    @Override
    public long cursorBytes() {
      return 0;
    }
  }

  private static IntStream termsOf(Architecture formula) {
    return IntStream.range(0, TERMS.size()).filter(term -> formula.decision(term) == 1);
  }

  /** Trains on one point per step, and evaluates on all points. */
  private static final class Formula implements Engine {
    private final float[] weights = new float[TERMS.size()];
    private final AtomicLong progress;

    Formula(AtomicLong progress) {
      this.progress = progress;
    }

    @Override
    public void install(List<BlockValue> blocks) {
      blocks.forEach(block -> weights[BLOCKS.indexOf(block.name())] = block.values()[0]);
    }

    @Override
    public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
      int position = work.cursor().position();
      double loss = 0;
      for (Architecture formula : work.architectures()) {
        double x = point(position++);
        double error = error(formula, x);
        termsOf(formula)
            .forEach(
                term ->
                    weights[term] -=
                        (float) (work.learningRate() * error * TERMS.get(term).applyAsDouble(x)));
        loss += error * error;
        progress.incrementAndGet();
      }
      int steps = work.architectures().size();
      StreamCursor next = new StreamCursor(work.cursor().id(), position, new float[0]);
      return advance(
          work,
          new Outcome.Trained(loss / steps, steps, 0, next),
          base,
          name -> new float[] {weights[BLOCKS.indexOf(name)]});
    }

    @Override
    public Outcome.Evaluated evaluate(Work.Evaluate work, long version, Listener listener) {
      return new Outcome.Evaluated(
          work.architectures().stream().map(this::fit).toList(), 0, version);
    }

    private Report fit(Architecture formula) {
      double r2 = 1 - squares(formula) / squares(Architecture.of(0, 0, 0));
      return R2.report(r2, r2);
    }

    private double squares(Architecture formula) {
      return IntStream.range(0, POINTS)
          .mapToDouble(i -> Math.pow(error(formula, point(i)), 2))
          .sum();
    }

    private double error(Architecture formula, double x) {
      return termsOf(formula)
              .mapToDouble(term -> weights[term] * TERMS.get(term).applyAsDouble(x))
              .sum()
          - (2 * x + Math.sin(5 * x));
    }

    /** Jumps through the points between -1 and 1. */
    private static double point(int position) {
      return (position * 27 % POINTS + 0.5) * 2 / POINTS - 1;
    }
  }
}
