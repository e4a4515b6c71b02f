package org.actornas.tensorflow;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import org.jspecify.annotations.Nullable;

/** The functions of Linux's C library that Java does not offer. */
final class CLibrary {
  private static final int RTLD_LAZY = 1;

  // Before glibc 2.34, only libdl has dlopen. It links to libc, which has setenv.
  private static final Calls CALLS = Native.load("libdl.so.2", Calls.class);

  interface Calls extends Library {
    @Nullable Pointer dlopen(String file, int mode);

    int setenv(String name, String value, int overwrite);
  }

  private CLibrary() {}

  /**
   * Loads a library until the process ends. Native code that later asks for its name gets this one.
   *
   * @param library a path, or a name for which the system searches
   * @return whether it was loaded
   */
  static boolean load(String library) {
    return CALLS.dlopen(library, RTLD_LAZY) != null;
  }

  /** Sets an environment variable for native code. {@link System#getenv} does not change. */
  static void setVariable(String name, String value) {
    if (CALLS.setenv(name, value, 1) != 0) {
      throw new IllegalStateException("the environment variable " + name + " cannot be set");
    }
  }
}
