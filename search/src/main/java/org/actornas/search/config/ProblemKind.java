package org.actornas.search.config;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Problem;

/**
 * A value of {@code evaluation.kind}. {@link ServiceLoader} finds the kinds on the class path, so a
 * new one needs no change here.
 */
public abstract class ProblemKind {
  /** The groups of keys that only some kinds read. */
  public enum Keys {
    /** The schedule of shared training, and the final candidates. */
    SHARED_WEIGHTS,
    /** The strategies that need the gradients of choices. */
    GRADIENTS,
    /** Final candidates that are trained from scratch. */
    RETRAINING,
    /** A text, on which TensorFlow trains recurrent cells. */
    CORPUS,
    /** The limits of a program or a Java method, and early stopping. */
    PROGRAM,
    /** The user's command and its folders. */
    COMMAND,
    /** A command that trains the user's own model. It has other defaults. */
    SUPERNET,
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

  /** How the program that evaluates architectures runs on a device. It may have no command. */
  public ProgramSettings program(SearchConfig config, Device device) {
    return config.evaluation().program();
  }

  /** The settings that affect the results besides those of every search, keyed by name. */
  protected Map<String, String> settings(SearchConfig config) {
    return Map.of();
  }

  /** The hidden size H of the model that is trained during the search. */
  protected int trainedHidden(SearchConfig config) {
    return config.recipe().sharedSizes().sizing().roughHidden();
  }

  public final boolean reads(Keys group) {
    return keys.contains(group);
  }

  /** The value of the key. */
  @Override
  public final String toString() {
    return name;
  }
}
