package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Gradients;
import org.tensorflow.types.TFloat32;

/** The variables of a graph, read and written as row-major arrays. */
final class Variables {

  /** The gradient of a loss with respect to an input of an operation. */
  record Flow(Operand<TFloat32> input, Operand<TFloat32> gradient) {}

  private record OwnGradient(
      Operand<TFloat32> output, Function<Operand<TFloat32>, List<Flow>> backward) {}

  private final Ops tf;
  private final List<OwnGradient> ownGradients = new ArrayList<>();
  private final Map<String, Variable> variables = new LinkedHashMap<>();

  private final List<Variable> temporary = new ArrayList<>();

  Variables(Ops tf) {
    this.tf = tf;
  }

  /** Adds a variable to the graph. {@link #write} gives it its first value. */
  Variable add(String name, Shape shape) {
    Variable variable = Variable.create(tf, name, shape);
    if (variables.putIfAbsent(name, variable) != null) {
      throw new IllegalArgumentException("there is a variable '" + name + "' already");
    }
    return variable;
  }

  /** Adds a variable that is no part of the state. {@link #write} sets it to zero. */
  Variable addTemporary(String name, Shape shape) {
    temporary.add(Variable.create(tf, name, shape));
    return temporary.getLast();
  }

  /**
   * Lets {@link #gradients} pass through an operation that TensorFlow cannot differentiate.
   *
   * @param backward computes the gradients of the operation's inputs from that of its output
   * @return the output to use instead of the operation's own
   */
  Operand<TFloat32> withOwnGradient(
      Operand<TFloat32> output, Function<Operand<TFloat32>, List<Flow>> backward) {
    Operand<TFloat32> detached = tf.stopGradient(output);
    ownGradients.add(new OwnGradient(detached, backward));
    return detached;
  }

  /**
   * Adds the gradients of a scalar loss to the graph. The result has only the variables that affect
   * the loss, because TensorFlow rejects the gradient of any other variable.
   */
  Map<Variable, Operand<TFloat32>> gradients(Operand<TFloat32> loss) {
    Set<GraphOperation> upstream = ((Graph) loss.env()).subgraphTo(Set.of(loss));
    Operand<TFloat32> total = loss;
    for (int i = ownGradients.size() - 1; i >= 0; i--) {
      OwnGradient own = ownGradients.get(i);
      if (upstream.contains(own.output().op())) {
        for (Flow flow : own.backward().apply(tf.gradients(total, List.of(own.output())).dy(0))) {
          // The gradient of sum(x * g) with respect to x is g, if g counts as a constant.
          Operand<TFloat32> product = tf.math.mul(flow.input(), tf.stopGradient(flow.gradient()));
          Operand<TFloat32> flat = tf.reshape(product, tf.constant(new int[] {-1}));
          total = tf.math.add(total, tf.reduceSum(flat, tf.constant(0)));
        }
      }
    }
    List<Variable> affecting =
        variables.values().stream().filter(each -> upstream.contains(each.value().op())).toList();
    Map<Variable, Operand<TFloat32>> gradients = new LinkedHashMap<>();
    if (!affecting.isEmpty()) {
      Gradients all = tf.gradients(total, affecting.stream().map(Variable::value).toList());
      for (int i = 0; i < affecting.size(); i++) {
        gradients.put(affecting.get(i), all.<TFloat32>dy(i));
      }
    }
    return gradients;
  }

  /**
   * Returns the initial value of each variable, drawn uniformly from [-range, range]. Each value
   * depends only on the seed and the name of the variable. The biases of the output layers and
   * Adam's moments are 0.
   */
  Map<String, float[]> initial(CounterRandom random, float range) {
    Map<String, float[]> values = new LinkedHashMap<>();
    for (Variable variable : variables.values()) {
      String name = variable.name();
      float[] initial = new float[Math.toIntExact(variable.shape().size())];
      if (!PolicySnapshot.isMoment(name) && !name.endsWith(PolicyVariables.OUTPUT_BIAS)) {
        RandomGenerator draws = random.at(Purpose.INITIAL_POLICY, name.hashCode());
        for (int i = 0; i < initial.length; i++) {
          initial[i] = (2 * draws.nextFloat() - 1) * range;
        }
      }
      values.put(name, initial);
    }
    return values;
  }

  /** Copies all values from a session. */
  Map<String, float[]> read(Session session) {
    Session.Runner runner = session.runner();
    variables.values().forEach(variable -> runner.fetch(variable.value()));
    try (Result result = runner.run()) {
      return arrays(variables.values(), result);
    }
  }

  /**
   * Copies the first tensors of a result, one for each variable. The keys are the variables' names.
   */
  static Map<String, float[]> arrays(Collection<Variable> variables, Result result) {
    Map<String, float[]> values = new LinkedHashMap<>();
    int i = 0;
    for (Variable variable : variables) {
      values.put(variable.name(), Feeds.array(result, i++));
    }
    return values;
  }

  /**
   * Sets all variables.
   *
   * @throws IllegalArgumentException if a variable is missing, unknown or has the wrong size. All
   *     variables are left unchanged
   */
  void write(Session session, Map<String, float[]> values) {
    rejectUnknown(values);
    try (Feeds run = new Feeds(session)) {
      for (Variable variable : variables.values()) {
        run.array(variable.input(), variable.shape(), valueOf(variable, values));
        run.target(variable.assignment());
      }
      for (Variable variable : temporary) {
        run.array(
            variable.input(),
            variable.shape(),
            new float[Math.toIntExact(variable.shape().size())]);
        run.target(variable.assignment());
      }
      run.run().close();
    }
  }

  private void rejectUnknown(Map<String, float[]> values) {
    for (String name : values.keySet()) {
      if (!variables.containsKey(name)) {
        throw new IllegalArgumentException(
            "variable '%s' is unknown: the policy has %s".formatted(name, variables.keySet()));
      }
    }
  }

  private static float[] valueOf(Variable variable, Map<String, float[]> values) {
    float[] value = values.get(variable.name());
    if (value == null) {
      throw new IllegalArgumentException("variable '" + variable.name() + "' is missing");
    }
    if (value.length != variable.shape().size()) {
      throw new IllegalArgumentException(
          "variable '%s' has %d values, expected %d for shape %s"
              .formatted(variable.name(), value.length, variable.shape().size(), variable.shape()));
    }
    return value;
  }
}
