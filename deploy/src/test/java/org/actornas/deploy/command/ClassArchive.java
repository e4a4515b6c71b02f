package org.actornas.deploy.command;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;

/**
 * The classes of this build as one jar that names all others, and the JVM's archive of the classes
 * that a search loads. The first test that starts nas writes both, and all JVMs of tests share
 * them.
 */
final class ClassArchive {
  private static final Path FOLDER = Path.of("target", "class-archive").toAbsolutePath();
  private static final Path JAR = FOLDER.resolve("all.jar");
  private static final Path ARCHIVE = FOLDER.resolve("classes.aot");

  static {
    try (FileChannel file =
            FileChannel.open(FOLDER.resolveSibling("class-archive.lock"), CREATE, WRITE);
        var _ = file.lock()) {
      Path stamp = FOLDER.resolve("sources.txt");
      String sources = sources();
      if (Files.notExists(stamp) || !Files.readString(stamp).equals(sources)) {
        Disk.deleteAll(Files.createDirectories(FOLDER));
        Files.createDirectory(FOLDER);
        writeJars();
        writeArchive();
        Files.writeString(stamp, sources);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ClassArchive() {}

  static Path jar() {
    return JAR;
  }

  static Path archive() {
    return ARCHIVE;
  }

  /** The options that use the archive. A JVM that it does not suit ignores it in silence. */
  static List<String> options() {
    return Files.exists(ARCHIVE)
        ? List.of("-XX:AOTCache=" + ARCHIVE, "-Xlog:aot*=off,cds*=off")
        : List.of();
  }

  /** A text that changes with the JVM and with each file of the class path. */
  private static String sources() throws IOException {
    StringBuilder text = new StringBuilder(Runtime.version().toString());
    for (Path library : ChildJvm.libraries().filter(Files::exists).toList()) {
      try (Stream<Path> files = Files.walk(library)) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          text.append('\n').append(file).append(' ').append(Files.getLastModifiedTime(file));
        }
      }
    }
    return text.toString();
  }

  /** The JVM archives only classes from jars, and follows only relative names in a manifest. */
  private static void writeJars() throws IOException {
    List<String> names = new ArrayList<>();
    for (Path library : ChildJvm.libraries().filter(Files::exists).toList()) {
      String name = names.size() + ".jar";
      Path jar = FOLDER.resolve(name);
      if (Files.isDirectory(library)) {
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(
                tool.run(
                    System.out, System.err, "-c0Mf", jar.toString(), "-C", library.toString(), "."))
            .isZero();
      } else {
        name = String.valueOf(library.getFileName()); // JavaCPP names its cache after the jar
        if (names.contains(name)) {
          continue;
        }
        Files.createSymbolicLink(FOLDER.resolve(name), library.toAbsolutePath());
      }
      names.add(name);
    }
    StartScript.link(JAR, names);
  }

  /**
   * Leaves no archive if the search fails. The tests then run without one, and report the fault.
   */
  private static void writeArchive() throws IOException {
    Path written = FOLDER.resolve("new.aot");
    List<String> command =
        SmallSearch.program(List.of("-XX:AOTCacheOutput=" + written), JAR.toString());
    command.add(RehearsalCommand.NAME);
    Process search =
        new ProcessBuilder(command)
            .directory(FOLDER.toFile())
            .redirectErrorStream(true)
            .redirectOutput(FOLDER.resolve("output.txt").toFile())
            .start();
    try {
      if (search.onExit().orTimeout(10, TimeUnit.MINUTES).join().exitValue() == 0
          && Files.exists(written)) {
        Files.move(written, ARCHIVE);
      }
    } finally {
      search.destroyForcibly();
    }
  }
}
