/** The messages of conversations, in the forms of datasets and of clients. */
@NullMarked
package org.actornas.text.chat;

import org.jspecify.annotations.NullMarked;
