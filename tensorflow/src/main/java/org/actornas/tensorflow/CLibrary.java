package org.actornas.tensorflow;

import com.sun.jna.Library;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The functions of Linux's C library that Java does not offer. */
final class CLibrary {
  private static final int RTLD_LAZY = 1;
  private static final int BUFFERED = 0;
  private static final int UNBUFFERED = 2;

  // Before glibc 2.34, only libdl has dlopen. It links to libc, which has setenv.
  private static final Calls CALLS = Native.load("libdl.so.2", Calls.class);

  interface Calls extends Library {
    @Nullable Pointer dlopen(String file, int mode);

    int setenv(String name, String value, int overwrite);

    int setvbuf(Pointer stream, @Nullable Pointer buffer, int mode, long size);

    long __fpending(Pointer stream);

    void __fpurge(Pointer stream);

    int fputs(String text, Pointer stream);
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

  /**
   * Filters what native code writes to standard error during a short action. Java's output is not
   * affected.
   */
  static void filterErrors(Runnable action, UnaryOperator<String> filter) {
    Pointer stderr = NativeLibrary.getProcess().getGlobalVariableAddress("stderr").getPointer(0);
    try (Memory buffer = new Memory(1 << 16)) {
      CALLS.setvbuf(stderr, buffer, BUFFERED, buffer.size());
      try {
        action.run();
        byte[] written = buffer.getByteArray(0, (int) CALLS.__fpending(stderr));
        CALLS.__fpurge(stderr);
        CALLS.fputs(filter.apply(Native.toString(written)), stderr);
      } finally {
        CALLS.setvbuf(stderr, null, UNBUFFERED, 0); // flushes
      }
    }
  }

  /** Sets an environment variable for native code. {@link System#getenv} does not change. */
  static void setVariable(String name, String value) {
    if (CALLS.setenv(name, value, 1) != 0) {
      throw new IllegalStateException("the environment variable " + name + " cannot be set");
    }
  }
}
