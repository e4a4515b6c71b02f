package org.actornas.runs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The note {@link KeptFiles#LEFT} in the folder of an evaluation. Its first line is a sentence for
 * the user, its second line has the cause and the node, and the others name the files.
 *
 * @param node the worker node that has the files; empty if the note does not say
 */
public record LeftFiles(Cause cause, String node, String sentence, List<String> files) {
  /** Why the core node lacks the files. */
  public enum Cause {
    /** They exceed the user's own limit, so they are never sent. */
    LIMIT,
    /** The core node had no room, or the transfer failed. The worker node offers them again. */
    UNDELIVERED;

    private String prefix() {
      return "cause=" + name().toLowerCase(Locale.ROOT) + " node=";
    }
  }

  /** Reads the note of a folder; empty if it has none. */
  public static Optional<LeftFiles> in(Path folder) throws IOException {
    Path note = folder.resolve(KeptFiles.LEFT);
    if (!Files.isRegularFile(note)) {
      return Optional.empty();
    }
    List<String> lines =
        new String(Files.readAllBytes(note), StandardCharsets.UTF_8).lines().toList();
    String sentence = lines.isEmpty() ? "" : lines.get(0);
    for (Cause cause : Cause.values()) {
      if (lines.size() > 1 && lines.get(1).startsWith(cause.prefix())) {
        String node = lines.get(1).substring(cause.prefix().length());
        return Optional.of(new LeftFiles(cause, node, sentence, lines.subList(2, lines.size())));
      }
    }
    // some stored runs have only the sentence
    Cause cause = sentence.contains("evaluation.max-files") ? Cause.LIMIT : Cause.UNDELIVERED;
    return Optional.of(new LeftFiles(cause, "", sentence, lines.stream().skip(1).toList()));
  }

  /** Whether the note of a folder says that a node has yet to deliver its files. */
  public static boolean areDue(Path folder, String node) throws IOException {
    return in(folder)
        .filter(left -> left.cause == Cause.UNDELIVERED && left.node.equals(node))
        .isPresent();
  }

  public void write(Path folder) throws IOException {
    Files.write(
        folder.resolve(KeptFiles.LEFT),
        Stream.concat(Stream.of(sentence, cause.prefix() + node), files.stream()).toList());
  }
}
