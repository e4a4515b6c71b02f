/** Serves a language model over HTTP, with OpenAI's API. */
@NullMarked
package org.actornas.deploy.serve;

import org.jspecify.annotations.NullMarked;
