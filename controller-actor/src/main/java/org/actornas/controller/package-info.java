/** The actor that leads a search: {@link Controller}. */
@NullMarked
package org.actornas.controller;

import org.jspecify.annotations.NullMarked;
