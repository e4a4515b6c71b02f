/**
 * The language model of a recurrent cell as a TensorFlow graph: the paper's equations and their
 * gradients.
 *
 * <p>The comments use these symbols:
 *
 * <ul>
 *   <li>T is the number of time steps, and B is the number of parallel text streams (the batch
 *       size).
 *   <li>V is the vocabulary size, and N is the number of nodes in a cell.
 *   <li>E is the embedding size, and H is the hidden size.
 *   <li>C is the number of columns in a node's matrix: 2H for highway nodes, H for plain ones.
 *   <li>k is the number of nodes in a group, which is a set of nodes with the same input.
 *   <li>x_t is the cell's input at time step t, and h_t is its hidden state.
 *   <li>W_x is the input matrix, and W_h is the recurrent matrix.
 *   <li>For copying, M is the number of matches of an input, and R is that of the recent tokens.
 *   <li>dx is the gradient of the loss with respect to x.
 *   <li>Square brackets give the shape of a tensor, as in [B, H].
 * </ul>
 */
@NullMarked
package org.actornas.languagemodel.cell;

import org.jspecify.annotations.NullMarked;
