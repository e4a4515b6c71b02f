package org.actornas.strategies;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;

/**
 * Learns a weight for each choice of each decision by gradient descent on the validation loss (Liu
 * et al., "DARTS", 2019, first order). The weights of a decision are the softmax of its logits.
 *
 * <p>DARTS evaluates the weighted mixture of all architectures. Here, a sampled architecture is
 * evaluated, and its gradient is used as an estimate of the mixture's gradient, as in GDAS (Dong
 * &amp; Yang, 2019). So the shared weights are used as they were trained: with one architecture at
 * a time.
 */
final class Darts implements SearchStrategy {
  private static final String WEIGHTS = "choices";
  private static final String FIRST_MOMENT = WEIGHTS + PolicySnapshot.FIRST_MOMENT;
  private static final String SECOND_MOMENT = WEIGHTS + PolicySnapshot.SECOND_MOMENT;
  private static final double BETA_1 = 0.9;
  private static final double BETA_2 = 0.999;
  private static final double EPSILON = 1e-8;

  private final SearchSpace space;
  private final CounterRandom random;
  private final double learningRate;
  private final int size; // number of choices, over all decisions
  private float[] logits; // concatenated in decision order
  private float[] firstMoment;
  private float[] secondMoment;
  private long version;

  /**
   * @param learningRate the learning rate of Adam
   */
  Darts(SearchSpace space, CounterRandom random, double learningRate) {
    this.space = space;
    this.random = random;
    this.learningRate = learningRate;
    this.size = space.decisions().stream().mapToInt(decision -> decision.choices().size()).sum();
    this.logits = new float[size];
    this.firstMoment = new float[size];
    this.secondMoment = new float[size];
  }

  /** The softmax over the choices of each decision. */
  ChoiceShares weights() {
    List<float[]> weights = new ArrayList<>();
    int from = 0;
    for (SearchSpace.Decision decision : space.decisions()) {
      int to = from + decision.choices().size();
      weights.add(softmax(Arrays.copyOfRange(logits, from, to)));
      from = to;
    }
    return new ChoiceShares(space, weights);
  }

  private static float[] softmax(float[] logits) {
    float largest = Float.NEGATIVE_INFINITY;
    for (float logit : logits) {
      largest = Math.max(largest, logit);
    }
    float sum = 0;
    for (int i = 0; i < logits.length; i++) {
      logits[i] = (float) StrictMath.exp(logits[i] - largest);
      sum += logits[i];
    }
    for (int i = 0; i < logits.length; i++) {
      logits[i] /= sum;
    }
    return logits;
  }

  @Override
  public List<SampledArchitecture> propose(long firstCounter, int count) {
    ChoiceShares weights = weights();
    return LongStream.range(firstCounter, firstCounter + count)
        .mapToObj(counter -> weights.describe(draw(weights, counter)))
        .toList();
  }

  private Architecture draw(ChoiceShares weights, long counter) {
    RandomGenerator draws = random.at(Purpose.ARCHITECTURE, counter);
    return space.architecture(
        weights.probabilities().stream()
            .mapToInt(
                choices -> {
                  float rest = draws.nextFloat();
                  int choice = 0;
                  while (choice < choices.length - 1 && rest >= choices[choice]) {
                    rest -= choices[choice++];
                  }
                  return choice;
                })
            .toArray());
  }

  /**
   * Returns the architecture with the largest weights, which DARTS itself would choose, followed by
   * sampled architectures.
   */
  @Override
  public List<SampledArchitecture> best(long firstCounter, int count) {
    ChoiceShares weights = weights();
    Architecture likeliest =
        space.architecture(weights.probabilities().stream().mapToInt(Darts::largest).toArray());
    List<SampledArchitecture> best = new ArrayList<>(List.of(weights.describe(likeliest)));
    best.addAll(propose(firstCounter, count - 1));
    return List.copyOf(best);
  }

  private static int largest(float[] values) {
    int largest = 0;
    for (int i = 1; i < values.length; i++) {
      largest = values[i] > values[largest] ? i : largest;
    }
    return largest;
  }

  @Override
  public SampledArchitecture describe(Architecture architecture) {
    return weights().describe(architecture);
  }

  @Override
  public Learned learn(Results results, List<Architecture> remembered) {
    return learn(results, results.architectures().get(0));
  }

  /**
   * Learns from the gradients of some results.
   *
   * @param sample any architecture of this space; its entropy is reported
   */
  Learned learn(Results results, Architecture sample) {
    ChoiceShares weights = weights();
    double[] gradient = new double[size];
    for (List<Double> ofWeights : results.gradients()) {
      addThroughSoftmax(gradient, ofWeights, weights.probabilities());
    }
    double norm = Math.sqrt(Arrays.stream(gradient).map(g -> g * g).sum());
    boolean isFinite = Double.isFinite(norm);
    if (isFinite) {
      descend(gradient, learningRate * results.rateFactor());
    }
    return new Learned(
        new PolicyUpdate(
            isFinite ? PolicyUpdate.Outcome.APPLIED : PolicyUpdate.Outcome.DROPPED_NOT_FINITE,
            0,
            OptionalDouble.empty(),
            weights.describe(sample).entropy(),
            norm),
        1);
  }

  /**
   * Backpropagates through the softmax and adds the result to {@code gradient}. Let w be the
   * weights of a decision, and g their gradient. The gradient of logit k is then {@code w_k (g_k -
   * sum over l of w_l g_l)}.
   */
  private static void addThroughSoftmax(
      double[] gradient, List<Double> ofWeights, List<float[]> weights) {
    int first = 0;
    for (float[] choices : weights) {
      double mean = 0;
      for (int k = 0; k < choices.length; k++) {
        mean += choices[k] * ofWeights.get(first + k);
      }
      for (int k = 0; k < choices.length; k++) {
        gradient[first + k] += choices[k] * (ofWeights.get(first + k) - mean);
      }
      first += choices.length;
    }
  }

  /** One step of Adam. */
  private void descend(double[] gradient, double rate) {
    version++;
    double correction1 = 1 - StrictMath.pow(BETA_1, (double) version);
    double correction2 = 1 - StrictMath.pow(BETA_2, (double) version);
    for (int i = 0; i < size; i++) {
      firstMoment[i] = (float) (BETA_1 * firstMoment[i] + (1 - BETA_1) * gradient[i]);
      secondMoment[i] =
          (float) (BETA_2 * secondMoment[i] + (1 - BETA_2) * gradient[i] * gradient[i]);
      double scale = Math.sqrt(secondMoment[i] / correction2) + EPSILON;
      logits[i] -= (float) (rate * firstMoment[i] / correction1 / scale);
    }
  }

  @Override
  public long version() {
    return version;
  }

  @Override
  public PolicySnapshot snapshot() {
    return new PolicySnapshot(
        version,
        Map.of(
            WEIGHTS, logits.clone(),
            FIRST_MOMENT, firstMoment.clone(),
            SECOND_MOMENT, secondMoment.clone()));
  }

  @Override
  public void restore(PolicySnapshot snapshot) {
    Map<String, float[]> variables = snapshot.variables();
    if (!variables.keySet().equals(Set.of(WEIGHTS, FIRST_MOMENT, SECOND_MOMENT))
        || variables.values().stream().anyMatch(values -> values.length != size)) {
      throw new IllegalArgumentException(
          "expected the weights of %d choices, but the snapshot has the variables %s"
              .formatted(size, variables.keySet()));
    }
    version = snapshot.version();
    logits = copy(variables, WEIGHTS);
    firstMoment = copy(variables, FIRST_MOMENT);
    secondMoment = copy(variables, SECOND_MOMENT);
  }

  private static float[] copy(Map<String, float[]> variables, String name) {
    return Objects.requireNonNull(variables.get(name)).clone();
  }

  @Override
  public void close() {
    // no native memory to release
  }
}
