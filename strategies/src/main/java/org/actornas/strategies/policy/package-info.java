/**
 * The neural networks of search strategies: the policy network of ENAS with its losses, and the
 * embedding network of NAO.
 *
 * <p>Square brackets give the shape of a tensor. These symbols are used throughout the package:
 *
 * <ul>
 *   <li>D is the number of decisions in an architecture.
 *   <li>C is the largest number of choices that any decision has.
 *   <li>H is the number of hidden units of the LSTM.
 *   <li>R is the number of architectures (rows) in a batch.
 * </ul>
 */
@NullMarked
package org.actornas.strategies.policy;

import org.jspecify.annotations.NullMarked;
