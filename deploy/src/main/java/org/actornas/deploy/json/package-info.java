/**
 * The JSON conventions that the commands and the web servers share. Each record stays in the
 * package that uses it.
 */
@NullMarked
package org.actornas.deploy.json;

import org.jspecify.annotations.NullMarked;
