package org.actornas.programs.trial;

/** The names of the files in a trial's folder. */
public final class TrialFileNames {
  /** The architecture that a program evaluates. */
  public static final String ARCHITECTURE = "architecture.json";

  public static final String STDOUT = "stdout.txt";
  public static final String STDERR = "stderr.txt";

  private TrialFileNames() {}
}
