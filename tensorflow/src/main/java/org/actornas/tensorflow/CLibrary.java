package org.actornas.tensorflow;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The functions of Linux's C library that Java does not offer. */
final class CLibrary {
  private static final int RTLD_LAZY = 1;
  private static final int CAPTURED_BYTES = 1 << 16;

  // Before glibc 2.34, only libdl has dlopen. It links to libc, which has setenv.
  private static final Calls CALLS = Native.load("libdl.so.2", Calls.class);

  interface Calls extends Library {
    @Nullable Pointer dlopen(String file, int mode);

    int setenv(String name, String value, int overwrite);

    Pointer fmemopen(@Nullable Pointer buffer, long size, String mode);

    void rewind(Pointer stream);

    long fread(byte[] buffer, long size, long count, Pointer stream);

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
    Pointer variable = NativeLibrary.getProcess().getGlobalVariableAddress("stderr");
    Pointer stderr = variable.getPointer(0);
    // stays open, because another thread may be about to write to it
    Pointer capture = CALLS.fmemopen(null, CAPTURED_BYTES, "w+");
    variable.setPointer(0, capture); // glibc allows this assignment
    try {
      action.run();
    } finally {
      variable.setPointer(0, stderr);
      byte[] written = new byte[CAPTURED_BYTES];
      CALLS.rewind(capture);
      CALLS.fread(written, 1, written.length, capture);
      CALLS.fputs(filter.apply(Native.toString(written)), stderr);
    }
  }

  /** Sets an environment variable for native code. {@link System#getenv} does not change. */
  static void setVariable(String name, String value) {
    if (CALLS.setenv(name, value, 1) != 0) {
      throw new IllegalStateException("the environment variable " + name + " cannot be set");
    }
  }
}
