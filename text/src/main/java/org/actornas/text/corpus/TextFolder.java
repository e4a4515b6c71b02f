package org.actornas.text.corpus;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.GitIgnores;
import org.actornas.checkpoint.GitView;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.Sha256;
import org.actornas.runs.snapshots.Credentials;
import org.actornas.text.corpus.Reading.Listing;
import org.actornas.text.document.Documents;
import org.actornas.text.file.TextFile;

/** The texts of all files in a folder and below it, in the order of their names. */
final class TextFolder {
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final int DIGITS = 20;
  private static final int SHOWN_NAMES = 3;
  private static final double SHARE_OF_CONVERSATIONS = 0.1;

  /** Why a file or folder is not read. */
  private enum Omission {
    HIDDEN("hidden"),
    IGNORED("ignored by Git"),
    RESULT("written by nas"),
    LINK("a link to a folder"),
    CREDENTIAL("with a credential"),
    BINARY("binary"),
    UNUSABLE("not readable as text"),
    REPEATED("repeating another file");

    final String text;

    Omission(String text) {
      this.text = text;
    }
  }

  private final Path root;
  private final Reading reading;
  private final boolean ignores;
  private final List<byte[]> texts = new ArrayList<>();
  private final List<Path> files = new ArrayList<>();
  private final List<String> doubts = new ArrayList<>();
  private final Set<String> hashes = new HashSet<>();
  private final Map<Omission, List<Path>> leftOut = new EnumMap<>(Omission.class);
  private Optional<String> doubt = Optional.empty();
  private long bytes;
  private long conversationBytes;

  /** The first doubt about a file that was read, and the length of all such files. */
  private Optional<String> misreading = Optional.empty();

  private long misreadBytes;
  private long misreadJsonBytes;

  /**
   * @param ignores whether Git's rules count
   */
  private TextFolder(Path root, Reading reading, boolean ignores) throws IOException {
    this.root = root;
    this.reading = reading;
    this.ignores = ignores;
    if (ignores) {
      doubt = GitView.refusal(root);
    }
    visit(
        root,
        reading.listing() == Listing.GIT
            ? GitView.of(root)
            : new GitView(GitIgnores.of(root), Set.of()),
        Optional.empty());
  }

  /**
   * Reads a folder. If Git ignores all of its text, as it often does with data, that does not
   * count.
   *
   * @throws CorpusException if the folder cannot be read, or has no text
   */
  static TextFolder read(Path path, Reading reading) {
    TextFolder folder;
    try {
      Path root = path.toRealPath();
      folder = new TextFolder(root, reading, reading.listing() != Listing.ALL);
      if (folder.texts.isEmpty() && folder.leftOut.containsKey(Omission.IGNORED)) {
        folder = new TextFolder(root, reading, false);
      }
    } catch (IOException e) {
      throw new CorpusException("cannot read " + path + ": " + e, e);
    }
    if (folder.texts.isEmpty()) {
      throw new CorpusException(
              "folder %s has no text. It needs files of plain text, JSON Lines or CSV, which may be compressed by gzip.%s"
                  .formatted(path, folder.omissions()))
          .with(folder.doubt);
    }
    return folder;
  }

  /** The files that were read, relative to the folder. */
  List<Path> files() {
    return files;
  }

  /** A few examples among other files do not count. */
  boolean hasConversations() {
    return conversationBytes > SHARE_OF_CONVERSATIONS * bytes;
  }

  /** The text of each file, as UTF-8. */
  List<byte[]> texts() {
    return texts;
  }

  /**
   * Returns the warnings about the files.
   *
   * @throws CorpusException if most of the text would be misread
   */
  List<String> doubts() {
    Optional<String> fault = misreading.filter(any -> misreadBytes > bytes / 2);
    // JSON files may be the greater part of a folder of source code.
    if (misreadJsonBytes <= misreadBytes / 2) {
      fault.ifPresent(reading::reject);
    }
    return Stream.of(fault.stream(), doubt.stream(), doubts.stream())
        .flatMap(some -> some)
        .toList();
  }

  /** A sentence on what was left out, after a space; empty if nothing was. */
  String omissions() {
    List<String> parts = new ArrayList<>();
    leftOut.forEach(
        (why, paths) ->
            parts.add(
                String.format(
                    Locale.ROOT,
                    "%,d %s (%s%s)",
                    paths.size(),
                    why.text,
                    paths.stream()
                        .limit(SHOWN_NAMES)
                        .map(path -> root.relativize(path) + (Files.isDirectory(path) ? "/" : ""))
                        .collect(Collectors.joining(", "))
                        .replaceAll("\\p{Cc}", "?"),
                    paths.size() > SHOWN_NAMES ? ", ..." : "")));
    return parts.isEmpty() ? "" : " Left out: " + String.join("; ", parts) + ".";
  }

  /**
   * @param untracked why only tracked files are read here; empty if others are too
   */
  private void visit(Path folder, GitView git, Optional<Omission> untracked) throws IOException {
    Map<String, Path> entries = new TreeMap<>();
    Disk.list(folder).forEach(entry -> entries.put(sortKey(entry), entry));
    for (Path entry : entries.values()) {
      Optional<Omission> unwanted = untracked.or(() -> unwanted(entry, git));
      boolean isTracked =
          git.tracks(entry) && !GitView.OWN_FILES.contains(String.valueOf(entry.getFileName()));
      Optional<Omission> omission = unwanted.isEmpty() || isTracked ? unfit(entry) : unwanted;
      if (omission.isPresent() || !Files.isDirectory(entry)) {
        omission
            .or(() -> take(entry))
            .ifPresent(why -> leftOut.computeIfAbsent(why, first -> new ArrayList<>()).add(entry));
      } else if (reading.listing() == Listing.GIT) {
        visit(entry, git.in(entry), unwanted.filter(any -> Files.notExists(entry.resolve(".git"))));
      } else {
        visit(entry, new GitView(git.rules().in(entry), Set.of()), unwanted);
      }
    }
  }

  /** Sorts chapter 2 before chapter 10. The URI tells apart names that decode alike. */
  private static String sortKey(Path entry) {
    String name = String.valueOf(entry.getFileName());
    return NUMBER
            .matcher(name)
            .replaceAll(
                number ->
                    "0".repeat(Math.max(0, DIGITS - number.group().length())) + number.group())
        + '\0'
        + entry.toUri();
  }

  /** Why a file or folder is left out unless Git tracks it. */
  private Optional<Omission> unwanted(Path entry, GitView git) {
    String name = String.valueOf(entry.getFileName());
    if (reading.listing() == Listing.ALL ? name.equals(".git") : name.startsWith(".")) {
      return Optional.of(Omission.HIDDEN);
    }
    return Optional.of(Omission.IGNORED).filter(any -> ignores && git.rules().ignore(entry));
  }

  /** Why a file or folder is left out even if Git tracks it. */
  private Optional<Omission> unfit(Path entry) throws IOException {
    if (reading.isStrict() && Files.exists(entry) && !Files.isReadable(entry)) {
      throw new AccessDeniedException(entry.toString());
    }
    if (!Files.isReadable(entry) || !(Files.isDirectory(entry) || Files.isRegularFile(entry))) {
      return Optional.of(Omission.UNUSABLE);
    } else if (!Files.isDirectory(entry)) {
      boolean isSecret = reading.isStrict() && Credentials.areIn(entry);
      return isSecret ? Optional.of(Omission.CREDENTIAL) : Optional.empty();
    } else if (Files.isSymbolicLink(entry)) {
      return Optional.of(Omission.LINK);
    }
    // With --text . the runs are inside the text, which must stay the same for a resume.
    boolean isResult =
        RunFile.areIn(entry)
            || Disk.list(entry).stream().anyMatch(RunFile::areIn)
            || (Files.exists(entry.resolve("report.html"))
                && Files.isDirectory(entry.resolve("figures")));
    return Optional.of(Omission.RESULT).filter(any -> isResult);
  }

  /** Reads a file, or says why not. */
  private Optional<Omission> take(Path file) {
    if (TextFile.isBinary(file)) {
      return Optional.of(Omission.BINARY);
    }
    RawFile.Content content;
    try {
      content = RawFile.read(file, false, reading, doubts::add);
    } catch (RawFile.TooLongException e) {
      throw e;
    } catch (IOException e) {
      return unusable(file, CorpusException.unreadable(file.toString(), e));
    } catch (CorpusException e) {
      return unusable(file, e);
    }
    byte[] text = content.bytes();
    conversationBytes += content.hasConversations() ? text.length : 0;
    if (text.length == 0) {
      return Optional.empty();
    }
    if (!hashes.add(hashWithoutReturns(text))) {
      return Optional.of(Omission.REPEATED);
    }
    bytes += text.length;
    RawFile.requireRoom(root.toString(), bytes);
    texts.add(reading.documents() ? Documents.of(text) : text);
    files.add(root.relativize(file));
    misreading = misreading.or(content::misreading);
    if (content.misreading().isPresent()) {
      misreadBytes += text.length;
      misreadJsonBytes += file.toString().endsWith(".json") ? text.length : 0;
    }
    return Optional.empty();
  }

  private Optional<Omission> unusable(Path file, CorpusException cause) {
    if (RawFile.isMeantAsText(file, reading)) {
      reading.reject(cause.getMessage() + " Or move that file out of the folder.");
    }
    doubt = doubt.or(() -> Optional.of("A file is left out: " + cause.getMessage()));
    return Optional.of(Omission.UNUSABLE);
  }

  /** A copy that was saved with the line ends of Windows repeats a file too. */
  private static String hashWithoutReturns(byte[] text) {
    MessageDigest digest = Sha256.digest();
    int from = 0;
    for (int at = 0; at <= text.length; at++) {
      if (at == text.length || text[at] == '\r') {
        digest.update(text, from, at - from);
        from = at + 1;
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
