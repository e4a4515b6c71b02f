/** The files of a run, and {@link org.actornas.deploy.folder.Run}, which reads them. */
@NullMarked
package org.actornas.deploy.folder;

import org.jspecify.annotations.NullMarked;
