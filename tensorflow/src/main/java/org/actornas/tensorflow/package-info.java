/** Access to the TensorFlow runtime: sessions, devices, and functions that only its C API has. */
@NullMarked
package org.actornas.tensorflow;

import org.jspecify.annotations.NullMarked;
