package org.actornas.strategies.policy;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.strategies.policy.PolicyTrainingGraph.Experience;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * The controller of ENAS: an LSTM that samples one decision per step and feeds it back as the next
 * input. It is trained with REINFORCE. If there is a memory buffer, it also learns to reconstruct
 * the architectures in the buffer.
 *
 * <p>Owns a graph and a session until it is closed.
 */
public final class PolicyNetwork implements AutoCloseable {
  /** With fewer rows in a shard, its products would be slow. */
  private static final int MAX_SHARDS = 4;

  private final Logits logits;
  private final Graph graph;
  private final Session session;
  private final Variables variables;
  private final SamplingGraph sampling;
  private final PolicyTrainingGraph training;
  private final Optional<ReconstructionGraph> reconstructionGraph;
  private long version;

  /** The result of {@link #reconstruct}, cached for the next update. */
  private Optional<Prepared> prepared = Optional.empty();

  private record Prepared(List<Architecture> remembered, double loss) {}

  private PolicyNetwork(
      Graph graph,
      PolicySettings settings,
      SearchSpace space,
      CounterRandom random,
      SessionSettings sessionSettings,
      AuxiliaryTask auxiliary) {
    this.graph = graph;
    Ops tf = sessionSettings.device().operations(graph);
    DecisionLayout layout = DecisionLayout.ofBins(space);
    // XLA does not know the operation of a FusedLstm.
    PolicyScope scope = new PolicyScope(tf, sessionSettings.compiles() && !layout.isLong());
    int shards =
        sessionSettings.device().isGpu() || scope.isCompiled()
            ? 1
            : Math.min(MAX_SHARDS, sessionSettings.interOpThreads());
    this.logits = Logits.of(layout, settings.logits());
    this.variables = new Variables(tf);
    PolicyVariables policy = PolicyVariables.add(variables, layout, settings.hidden());
    this.sampling = new SamplingGraph(scope.named("sampling"), layout, settings, policy, random);
    this.reconstructionGraph =
        auxiliary == AuxiliaryTask.RECONSTRUCTION
            ? Optional.of(
                new ReconstructionGraph(
                    scope.named("reconstruction"), shards, layout, settings, variables, policy))
            : Optional.empty();
    Map<Variable, Operand<TFloat32>> reconstructed =
        reconstructionGraph.map(ReconstructionGraph::gradients).orElse(Map.of());
    this.training =
        new PolicyTrainingGraph(
            scope.named("update"), layout, settings, variables, policy, auxiliary, reconstructed);
    this.session = sessionSettings.sequential().open(graph);
  }

  /**
   * Opens a new policy. Its architectures belong to the {@linkplain SearchSpace#binned binned}
   * space.
   *
   * @param random the run's seeded generator, which determines the initial weights and all samples
   */
  public static PolicyNetwork open(
      PolicySettings settings,
      SearchSpace space,
      CounterRandom random,
      SessionSettings sessionSettings,
      AuxiliaryTask auxiliary) {
    PolicyNetwork network =
        Gpus.onNewGraph(
            graph -> new PolicyNetwork(graph, settings, space, random, sessionSettings, auxiliary));
    try {
      network.variables.write(
          network.session, network.variables.initial(random, settings.initialRange()));
      return network;
    } catch (RuntimeException e) {
      network.close();
      throw e;
    }
  }

  /**
   * Samples architectures {@code firstCounter .. firstCounter + count - 1}. The random numbers of a
   * sample depend only on the seed and its counter.
   */
  public List<SampledArchitecture> sample(long firstCounter, int count) {
    return sampling.sample(session, firstCounter, count);
  }

  /**
   * Updates the policy with one Adam step on the loss {@code L = L_PG + w * L_Sup}. L_Sup is the
   * reconstruction loss, and w is its weight. L_PG is the policy gradient loss, {@code -(1/K) sum_k
   * advantage_k * sum_t log pi(a_kt)}, where a_kt is decision t of architecture k.
   *
   * <p>If the entropy is a {@linkplain EntropyUse#REGULARIZER regularizer}, {@code entropyWeight}
   * times the mean entropy of the K architectures is subtracted from L. Otherwise the advantages
   * already contain the entropy.
   *
   * <p>If L_PG or the gradient of L is not finite, the policy does not change.
   *
   * @param sampled the K architectures to learn from; must not be empty
   * @param advantages each architecture's reward minus the baseline
   * @param remembered the architectures from the memory buffer; may be empty. A policy without a
   *     reconstruction loss ignores them
   * @param rateFactor the factor for the learning rate
   * @throws IllegalArgumentException if an advantage is missing, or if an architecture does not
   *     belong to the search space
   */
  public PolicyUpdate update(
      List<Architecture> sampled,
      float[] advantages,
      List<Architecture> remembered,
      float rateFactor) {
    PolicyUpdate update =
        training.update(
            session,
            version + 1,
            rateFactor,
            new Experience(sampled, advantages),
            reconstruction(remembered));
    prepared = Optional.empty();
    if (update.applied()) {
      version++;
    }
    return update;
  }

  /**
   * Precomputes the part of the next {@link #update} that does not depend on rewards. This call is
   * optional and only speeds up the update.
   *
   * @param remembered the architectures that the update will reconstruct
   */
  public void reconstruct(List<Architecture> remembered) {
    prepared =
        remembered.isEmpty()
            ? Optional.empty()
            : reconstructionGraph.map(
                each -> new Prepared(remembered, each.reconstruct(session, remembered)));
  }

  private OptionalDouble reconstruction(List<Architecture> remembered) {
    if (prepared.filter(each -> each.remembered().equals(remembered)).isEmpty()) {
      reconstruct(remembered);
    }
    return prepared.stream().mapToDouble(Prepared::loss).findFirst();
  }

  /** Returns the gradient that {@link #update} would use, by variable. */
  Map<String, float[]> gradients(
      List<Architecture> sampled, float[] advantages, List<Architecture> remembered) {
    return training.gradients(
        session, new Experience(sampled, advantages), reconstruction(remembered));
  }

  /**
   * Computes the policy's distributions for given architectures. For an architecture that this
   * policy sampled, the result matches the sample up to rounding.
   *
   * @throws IllegalArgumentException if an architecture does not belong to the search space
   */
  public List<SampledArchitecture> trace(List<Architecture> architectures) {
    return architectures.isEmpty() ? List.of() : training.trace(session, architectures);
  }

  /** Makes the first choices of an architecture likelier. */
  public void favour(Architecture choices) {
    Map<String, float[]> values = variables.read(session);
    logits.favour(choices, Objects.requireNonNull(values.get(PolicyVariables.OUTPUT_BIAS)));
    variables.write(session, values);
  }

  /** The number of applied updates. */
  public long version() {
    return version;
  }

  /** Returns a copy of the policy's state. */
  public PolicySnapshot snapshot() {
    return new PolicySnapshot(version, variables.read(session));
  }

  /**
   * Restores a snapshot.
   *
   * @throws IllegalArgumentException if a variable is missing, unknown or has the wrong size. The
   *     policy is left unchanged
   */
  public void restore(PolicySnapshot snapshot) {
    variables.write(session, snapshot.variables());
    prepared = Optional.empty();
    version = snapshot.version();
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
