/**
 * The language model of a recurrent cell as a TensorFlow graph: the paper's equations and their
 * gradients.
 *
 * <p>The comments use these symbols:
 *
 * <ul>
 *   <li>T time steps, B parallel streams, V words, N nodes of a cell
 *   <li>E numbers in the embedding of a word, H numbers in a hidden state
 *   <li>C columns in the matrix of a node: 2H for highway nodes, H for plain ones
 *   <li>dx the gradient of the loss with respect to x
 * </ul>
 */
@NullMarked
package org.actornas.worker.cell;

import org.jspecify.annotations.NullMarked;
