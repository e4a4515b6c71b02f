/** A recurrent cell, and the forms in which it is read and written. */
@NullMarked
package org.actornas.languagemodel.form;

import org.jspecify.annotations.NullMarked;
