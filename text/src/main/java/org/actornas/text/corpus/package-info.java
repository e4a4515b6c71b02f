/** A text corpus: its vocabulary, splits, streams and minibatches. */
@NullMarked
package org.actornas.text.corpus;

import org.jspecify.annotations.NullMarked;
