package org.actornas.languagemodel.form;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.log.Labelled;

/** The activation function of a cell node. A decision encodes an activation as its ordinal. */
public enum Activation implements Labelled {
  TANH,
  RELU,
  IDENTITY,
  SIGMOID;

  /** How many activations a node chooses from. */
  public static final int COUNT = values().length;

  private static final List<Activation> ALL = List.of(values());

  /**
   * The activation with the given number.
   *
   * @throws InvalidArchitectureException if there is no such activation
   */
  public static Activation of(int decision) {
    if (decision < 0 || decision >= COUNT) {
      throw new InvalidArchitectureException(
          "activation " + decision + " does not exist: expected 0 to " + (COUNT - 1));
    }
    return ALL.get(decision);
  }

  /**
   * The activation with the given name, such as {@code tanh}.
   *
   * @throws InvalidArchitectureException if there is no such activation
   */
  public static Activation named(String label) {
    return ALL.stream()
        .filter(activation -> activation.label().equals(label))
        .findFirst()
        .orElseThrow(
            () ->
                new InvalidArchitectureException(
                    "activation '"
                        + label
                        + "' does not exist: expected one of "
                        + Arrays.stream(values())
                            .map(Activation::label)
                            .collect(Collectors.joining(", "))));
  }

  /** The value, 0 to 3, that encodes this activation in an architecture. */
  public int decision() {
    return ALL.indexOf(this);
  }
}
