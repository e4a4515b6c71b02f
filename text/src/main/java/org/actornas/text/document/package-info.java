/** The division of a text into documents and passages. */
@NullMarked
package org.actornas.text.document;

import org.jspecify.annotations.NullMarked;
