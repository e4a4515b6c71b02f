/** Serves the web page. It shows the runs in a folder and, on a core node, also the cluster. */
@NullMarked
package org.actornas.web;

import org.jspecify.annotations.NullMarked;
