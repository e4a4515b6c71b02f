package org.actornas.deploy.command;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Runs the start script of the distribution with the classes of this build instead of its jars. */
public final class StartScript {
  private final Path script;

  private StartScript(Path script) {
    this.script = script;
  }

  /** Copies the script to a folder with the layout of the distribution. */
  public static StartScript in(Path folder) throws IOException {
    Path script = Files.createDirectories(folder.resolve("bin")).resolve("nas");
    Files.copy(Path.of("src", "main", "sh", "nas"), script);
    Path certs = Files.createDirectories(folder.resolve("lib/certs"));
    Files.createSymbolicLink(folder.resolve("lib/all.jar"), ClassArchive.jar());
    link(
        certs.resolve("all.jar"),
        ChildJvm.certsLibraries().map(jar -> jar.toUri().toString()).toList());
    Files.createSymbolicLink(folder.resolve("lib/classes.aot"), ClassArchive.archive());
    return new StartScript(script);
  }

  /** Writes a jar whose manifest refers to the libraries. */
  static void link(Path target, List<String> libraries) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", libraries));
    try (OutputStream file = Files.newOutputStream(target);
        JarOutputStream jar = new JarOutputStream(file, manifest)) {
      jar.finish();
    }
  }

  /**
   * Starts a command.
   *
   * @param javaOptions {@code NAS_JAVA_OPTS}
   * @param output the file for standard output and standard error
   */
  public Process start(String javaOptions, Path output, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", script.toString()));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder
        .environment()
        .put("NAS_JAVA_OPTS", String.join(" ", ChildJvm.OPTIONS) + " " + javaOptions);
    return builder.start();
  }
}
