/** Hashes and lists of numbers that take little memory for a long text. */
@NullMarked
package org.actornas.text.compact;

import org.jspecify.annotations.NullMarked;
