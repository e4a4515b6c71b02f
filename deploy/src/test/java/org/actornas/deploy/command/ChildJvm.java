package org.actornas.deploy.command;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What lets the processes of nas start quickly in tests. */
final class ChildJvm {
  static final List<String> OPTIONS =
      List.of(
          "-XX:MetaspaceSize=256m",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote");

  /** Akka reads the manifest of each jar, and JavaCPP searches each for thousands of names. */
  private static final Pattern OF_TESTS =
      Pattern.compile(
          "(selenium|opentelemetry|junit|archunit|assertj|awaitility|byte-buddy|hamcrest).*\\.jar");

  /** The signed jars, which bin/nas also gives only to nas certs. */
  private static final Pattern OF_CERTS = Pattern.compile("bc(prov|pkix|util)-.*\\.jar");

  private ChildJvm() {}

  static Stream<Path> libraries() {
    return classPath().filter(part -> !is(OF_TESTS, part) && !is(OF_CERTS, part));
  }

  static Stream<Path> certsLibraries() {
    return classPath().filter(part -> is(OF_CERTS, part));
  }

  private static boolean is(Pattern names, Path part) {
    return names.matcher(String.valueOf(part.getFileName())).matches();
  }

  private static Stream<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(part -> !part.isEmpty())
        .map(Path::of);
  }
}
