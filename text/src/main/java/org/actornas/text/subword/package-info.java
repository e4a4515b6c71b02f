/** Byte-pair encoding: learns subwords from a text, and turns any text into them and back. */
@NullMarked
package org.actornas.text.subword;

import org.jspecify.annotations.NullMarked;
