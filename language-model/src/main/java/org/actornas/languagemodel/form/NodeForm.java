package org.actornas.languagemodel.form;

import org.actornas.protocol.log.Labelled;

/**
 * The function by which a node computes its value v from its parent's value p. Both values have the
 * shape {@code [B, H]}, where B is the batch size and H is the hidden size. W is the node's weight
 * matrix.
 */
public enum NodeForm implements Labelled {
  /**
   * The form in the code of ENAS: {@code [u; c] = p W} and {@code v = sigmoid(c) * act(u) + (1 -
   * sigmoid(c)) * p}. W has the shape {@code [H, 2H]}.
   */
  HIGHWAY,
  /**
   * The form in section 2.3 of the paper (Adam and Lorraine, 2019): {@code v = act(p W)}. W has the
   * shape {@code [H, H]}.
   */
  PLAIN;

  /**
   * The number of columns of a node's weight matrix: 2H for a highway node and H for a plain node.
   */
  public int columns(int hidden) {
    return this == HIGHWAY ? 2 * hidden : hidden;
  }
}
