package org.actornas.search.config;

import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import org.actornas.runs.Problem;

/**
 * A value of {@code evaluation.kind}. {@link ServiceLoader} finds the kinds on the class path, so a
 * new one needs no change here.
 */
public abstract class ProblemKind {
  /** The groups of keys that only some kinds read. */
  public enum Keys {
    /** The schedule of shared training, and the final candidates. */
    SHARED_WEIGHTS,
    /** A text, on which TensorFlow trains recurrent cells. */
    CORPUS,
    /** The limits of a program or a Java method, and early stopping. */
    PROGRAM,
    /** The user's command and its folders. */
    COMMAND,
    /** A strategy of the Java program that runs the search. */
    JAVA
  }

  private final String name;
  private final Set<Keys> keys;

  protected ProblemKind(String name, Keys... keys) {
    this.name = name;
    this.keys = Set.of(keys);
  }

  static List<ProblemKind> all() {
    return ServiceLoader.load(ProblemKind.class, ProblemKind.class.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /** Returns the problem of a valid configuration. This reads no file. */
  public abstract Problem problem(SearchConfig config);

  public final boolean reads(Keys group) {
    return keys.contains(group);
  }

  /** The value of the key. */
  @Override
  public final String toString() {
    return name;
  }
}
