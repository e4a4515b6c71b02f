package org.actornas.tensorflow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tensorflow.ConcreteFunction;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Operation;
import org.tensorflow.Output;
import org.tensorflow.Signature;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.VarHandleOp;

/** Cuts TensorFlow functions out of a graph. */
public final class Functions {
  private Functions() {}

  /**
   * Returns the operations between some inputs and outputs as a function. The graph stays as it is.
   * The caller closes the function, once an operation has it as an attribute.
   *
   * @param inputs tensors whose operations have no other output
   */
  public static ConcreteFunction between(
      Ops tf, String name, List<? extends Operand<?>> inputs, List<? extends Operand<?>> outputs) {
    Signature.Builder signature = Signature.builder().key(name);
    for (int i = 0; i < inputs.size(); i++) {
      signature.input("input%05d".formatted(i), inputs.get(i));
    }
    for (int i = 0; i < outputs.size(); i++) {
      signature.output("output%05d".formatted(i), tf.identity(outputs.get(i)));
    }
    return ConcreteFunction.create(signature.build(), (Graph) tf.scope().env());
  }

  /** Lists the placeholders and variables that some tensors depend on, in a repeatable order. */
  static List<Output<?>> sources(List<? extends Operand<?>> outputs) {
    List<Output<?>> sources = new ArrayList<>();
    Set<Operation> seen = new HashSet<>();
    Deque<Operation> open = new ArrayDeque<>();
    outputs.forEach(output -> open.add(output.op()));
    while (!open.isEmpty()) {
      GraphOperation operation = (GraphOperation) open.remove();
      if (!seen.add(operation)) {
        continue;
      }
      if (Set.of(Placeholder.OP_NAME, VarHandleOp.OP_NAME).contains(operation.type())) {
        sources.add(operation.output(0));
      }
      operation.inputs().forEach(input -> open.add(input.op()));
      operation.controlInputs().stream()
          .sorted(Comparator.comparing(Operation::name))
          .forEach(open::add);
    }
    return sources;
  }
}
