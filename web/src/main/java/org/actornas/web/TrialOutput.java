package org.actornas.web;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.FailedAttempt;
import org.actornas.runs.Run;
import org.actornas.runs.UnreadableRunException;

/**
 * The next part of a trial's stdout and stderr. The trial may still be running.
 *
 * @param message why there are no files; empty if there are some
 */
public record TrialOutput(List<Excerpt> files, String message) {
  static final int MOST_BYTES = 1 << 20;

  /**
   * A part of a file.
   *
   * @param path the file's place in the trial's folder
   * @param next the byte at which the next part begins
   * @param more whether the limit of an answer has cut the text
   */
  public record Excerpt(String path, String text, long next, boolean more) {}

  /**
   * Reads the files.
   *
   * @param from the first byte to read of each file; 0 for the others
   */
  public static TrialOutput of(Run run, long trial, Map<String, Long> from)
      throws IOException, UnreadableRunException {
    Path own = TrialFolder.of(run, trial).orElse(null);
    if (own == null
        && run.plan().problem().presentation().program().isPresent()
        && !run.read().ranksAllTrials()) {
      own =
          Optional.of(RunFile.EVALUATIONS.in(run.folder().toRealPath()))
              .filter(TrialFolder::isReal)
              .orElse(null); // a supernet's processes serve all trials
    }
    if (own == null) {
      return new TrialOutput(List.of(), TrialFolder.whyMissing(run, trial));
    }
    List<Path> found = new ArrayList<>(filesIn(own));
    if (found.isEmpty()) { // a step with several evaluations has a folder for each
      Disk.list(own).stream().sorted().forEach(inner -> found.addAll(filesIn(inner)));
    }
    found.addAll(
        0, filesIn(own.resolveSibling(FailedAttempt.FOLDER).resolve(Long.toString(trial))));
    List<Excerpt> files = new ArrayList<>();
    for (Path file : found) {
      String path = own.relativize(file).toString();
      files.add(read(file, path, from.getOrDefault(path, 0L)));
    }
    return new TrialOutput(
        files, files.isEmpty() ? "trial %d of %s has no output".formatted(trial, run.name()) : "");
  }

  static List<Path> filesIn(Path folder) {
    return Stream.of("stdout.txt", "stderr.txt")
        .map(folder::resolve)
        .filter(file -> Files.isRegularFile(file) && TrialFolder.isReal(file))
        .toList();
  }

  private static Excerpt read(Path file, String path, long from) throws IOException {
    try (SeekableByteChannel channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
      long start = from > channel.size() ? 0 : from; // another attempt has replaced the file
      ByteBuffer bytes =
          ByteBuffer.wrap(Channels.newInputStream(channel.position(start)).readNBytes(MOST_BYTES));
      CharBuffer text = CharBuffer.allocate(bytes.limit());
      // leaves an incomplete last character for the next part
      StandardCharsets.UTF_8
          .newDecoder()
          .onMalformedInput(CodingErrorAction.REPLACE)
          .decode(bytes, text, false);
      return new Excerpt(
          path,
          OutputView.plain(text.flip().toString()),
          start + bytes.position(),
          bytes.limit() == MOST_BYTES);
    }
  }
}
