package org.actornas.web;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.Run;

/**
 * The end of what a user's program has printed.
 *
 * @param message why there are no files; empty if there are some
 */
record OutputView(List<Printed> files, String message) {
  static final int MOST_BYTES = 64 * 1024;

  private static final int MOST_PROGRAMS = 4;

  private static final Pattern TERMINAL_CODE = Pattern.compile("\\e\\[[0-9;?]*+[A-Za-z]");

  /**
   * A file with output.
   *
   * @param path its place in the run's folder
   * @param omitted the number of bytes before the text
   */
  record Printed(String path, long omitted, String text) {}

  static OutputView of(Path folder, List<Trial> history, int line) throws IOException {
    Trial trial = history.get(line - 1);
    Path run = folder.toRealPath();
    Path step = RunFile.evaluation(run, trial.step());
    List<Printed> files = files(run, step);
    if (files.isEmpty()) { // a step with several evaluations has a folder for each
      long earlier =
          history.subList(0, line - 1).stream()
              .filter(other -> other.position().equals(trial.position()))
              .count();
      files = files(run, step.resolve(Long.toString(earlier)));
    }
    if (!files.isEmpty()) {
      return new OutputView(files, "");
    }
    return new OutputView(
        files,
        Run.isSubmitted(run)
            ? "The output is not on this node. Look in the run's folder %s on the node of the worker %s."
                .formatted(run.relativize(step), trial.origin().worker())
            : "The run has no output in %s.".formatted(run.relativize(step)));
  }

  /**
   * The output of the long-lived programs that were started last. It belongs to no single trial.
   */
  static OutputView ofWorkers(Path folder) throws IOException {
    Path run = folder.toRealPath();
    Path all = RunFile.EVALUATIONS.in(run);
    List<Path> folders =
        new ArrayList<>(
            Files.isDirectory(all, LinkOption.NOFOLLOW_LINKS) ? Disk.list(all) : List.of());
    // the names end in a rising number
    folders.sort(
        Comparator.comparingInt((Path one) -> one.toString().length())
            .thenComparing(Path::toString)
            .reversed());
    List<Printed> files = new ArrayList<>();
    for (int i = 0; i < folders.size() && files.size() < 2 * MOST_PROGRAMS; i++) {
      files.addAll(files(run, folders.get(i)));
    }
    return new OutputView(
        files,
        files.isEmpty()
            ? "There is no output here. Each worker's node has its own, in a folder %s below runs/.work."
                .formatted(RunFile.EVALUATIONS)
            : "");
  }

  private static List<Printed> files(Path run, Path folder) throws IOException {
    List<Printed> files = new ArrayList<>();
    for (Path file : TrialOutput.filesIn(folder)) {
      files.add(end(run, file));
    }
    return files;
  }

  private static Printed end(Path run, Path file) throws IOException {
    try (SeekableByteChannel channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
      long omitted = Math.max(0, channel.size() - MOST_BYTES);
      byte[] bytes = Channels.newInputStream(channel.position(omitted)).readNBytes(MOST_BYTES);
      return new Printed(
          run.relativize(file).toString(),
          omitted,
          plain(new String(bytes, StandardCharsets.UTF_8)));
    }
  }

  /** Removes colours, and gives each state of a progress bar its own line. */
  static String plain(String output) {
    return TERMINAL_CODE.matcher(output).replaceAll("").replaceAll("\r\n?", "\n");
  }
}
