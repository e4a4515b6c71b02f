/**
 * The JSON conventions that the commands and the web servers share. The records that are serialized
 * are declared in the packages that use them.
 */
@NullMarked
package org.actornas.runs.json;

import org.jspecify.annotations.NullMarked;
