package org.actornas.search;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version of the program and the commit that it was built from. */
public final class Version {
  private Version() {}

  /** Whether a result of {@link #current} differs from this program's at most in the commit. */
  public static boolean hasOwnNumber(String version) {
    return (current() + " ").startsWith(version.split(" ", 2)[0] + " ");
  }

  /** Returns a string such as {@code 0.1.0 (commit 4e91493)}. */
  public static String current() {
    Properties build = new Properties();
    try (InputStream properties = Version.class.getResourceAsStream("build.properties")) {
      if (properties == null) {
        throw new IllegalStateException("build.properties is not on the class path");
      }
      build.load(properties);
    } catch (IOException e) {
      throw new UncheckedIOException("build.properties cannot be read", e);
    }
    String commit = build.getProperty("commit", "");
    String version = build.getProperty("version");
    return commit.isEmpty() ? version : version + " (commit " + commit + ")";
  }
}
