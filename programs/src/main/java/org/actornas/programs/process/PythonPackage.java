package org.actornas.programs.process;

import java.io.File;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;

/** Finds the Python package {@code actornas}, which is a resource of this module. */
public final class PythonPackage {
  private static final String RESOURCE = "/python/actornas";

  private PythonPackage() {}

  /**
   * Returns a {@code PYTHONPATH} that ends with the package's folder.
   *
   * @param inherited the user's own value, which may be empty
   */
  public static String appendedTo(String inherited) {
    URL found = PythonPackage.class.getResource(RESOURCE);
    return found == null ? inherited : appendedTo(inherited, found.toString());
  }

  static String appendedTo(String inherited, String url) {
    // Python imports from a jar as if it were a folder.
    String file = url.replaceFirst("^jar:(.*)!" + RESOURCE, "$1" + RESOURCE);
    if (!file.startsWith("file:")) {
      return inherited; // an application has repackaged the jar, so the user needs pip
    }
    try {
      String folder = String.valueOf(Path.of(URI.create(file)).getParent());
      return inherited.isEmpty() ? folder : inherited + File.pathSeparator + folder;
    } catch (IllegalArgumentException e) {
      return inherited; // an application's class loader has not escaped the URL
    }
  }
}
