/** Decodes files and streams: their compression, their encoding, and the rows of tables. */
@NullMarked
package org.actornas.text.file;

import org.jspecify.annotations.NullMarked;
