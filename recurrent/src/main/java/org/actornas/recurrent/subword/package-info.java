/** Byte-pair encoding: learns subwords from a text, and turns any text into them and back. */
@NullMarked
package org.actornas.recurrent.subword;

import org.jspecify.annotations.NullMarked;
