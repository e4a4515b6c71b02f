/** What the recipes need to fit the sizes of a new search to its text, its time and its workers. */
@NullMarked
package org.actornas.languagemodel.fit;

import org.jspecify.annotations.NullMarked;
