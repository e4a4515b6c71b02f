package org.actornas.search.problem;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.Sha256;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.BaseKeys;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.text.FailureText;

/**
 * The text that travels with a search. {@code facts.text} has the hash of its snapshot if there is
 * one, and its name and the hash of its files, as a {@link CodeVersion} has them.
 */
public final class SentText {
  public static final String KEY = "nas.facts.text";

  /** The folder of the base model within a snapshot. */
  private static final String BASE = ".base-model";

  private final Path path;
  private final List<Path> files;

  private SentText(Path path, List<Path> files) {
    this.path = path;
    this.files = files;
  }

  /** Finds the files of a search's text; empty if it has none, or the bundled one. */
  public static Optional<SentText> of(SearchConfig search) throws SearchFailedException {
    Optional<ConfiguredCorpus> text = search.text().filter(corpus -> !corpus.isGlosses());
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(new SentText(Path.of(text.get().path()), text.get().files()));
  }

  public String name() {
    return name(path);
  }

  private static String name(Path text) {
    return String.valueOf(text.toAbsolutePath().normalize().getFileName());
  }

  /** Returns a ZIP file with the files of a base model, and those of a text if one is given. */
  public static SnapshotArchive archive(List<Path> model, Optional<SentText> text) {
    Map<String, Path> entries = new LinkedHashMap<>();
    text.ifPresent(
        one ->
            entries.putAll(SnapshotArchive.of(one.path.resolveSibling(""), one.files).entries()));
    model.forEach(file -> entries.put(BASE + "/" + file.getFileName(), file));
    return new SnapshotArchive(entries);
  }

  /**
   * Returns the value of {@link #KEY}.
   *
   * @param snapshot empty if the text is not sent
   */
  public CodeVersion version(String snapshot) throws IOException {
    return new CodeVersion(snapshot, name() + "@" + hash());
  }

  /**
   * Returns the value of {@link #KEY} for a snapshot that has only the base model. It omits the
   * text's name.
   */
  public CodeVersion versionBeside(String snapshot) throws IOException {
    return new CodeVersion(snapshot, "@" + hash());
  }

  private String hash() throws IOException {
    MessageDigest all = Sha256.digest();
    for (Path file : files) {
      try (InputStream content = new DigestInputStream(Files.newInputStream(file), all)) {
        content.transferTo(OutputStream.nullOutputStream());
      }
      all.update((byte) 0);
    }
    return Sha256.brief(all.digest());
  }

  /** Checks that this node's text is the one that the user had when submitting the search. */
  public static void requireSame(SearchConfig search) throws SearchFailedException {
    String submitted = search.shipping().sentText().script().replaceFirst("(?s).*@", "");
    Optional<SentText> own = submitted.isEmpty() ? Optional.empty() : of(search);
    try {
      if (own.isPresent() && !own.get().hash().equals(submitted)) {
        throw new SearchFailedException(
            SearchFailedException.Reason.CORPUS,
            "%s differs from the submitted text: its files have the hash %s, and yours %s. Copy your text to that place on all nodes"
                .formatted(own.get().path.toAbsolutePath(), own.get().hash(), submitted));
      }
    } catch (IOException e) {
      throw new SearchFailedException(
          SearchFailedException.Reason.CORPUS, "the text can't be read: " + FailureText.of(e), e);
    }
  }

  /**
   * Returns the place of a search's text in a folder of snapshots. Empty if the node must use a
   * copy of its own: the text was not sent, the node has {@code cluster.corpus-path}, or a resume
   * names another text.
   */
  public static Optional<Path> in(Path folder, SearchConfig search) {
    CodeVersion sent = search.shipping().sentText();
    String name = name(Path.of(search.corpus().path()));
    boolean applies =
        !sent.snapshot().isEmpty()
            && sent.script().startsWith(name + "@")
            && search.cluster().storage().corpusPath().isEmpty();
    return Optional.of(folder.resolve(sent.snapshot()).resolve(name)).filter(any -> applies);
  }

  /** Whether a node needs a search's snapshot, for its text or for its base model. */
  public static boolean isNeeded(Path folder, SearchConfig search) {
    return in(folder, search).isPresent() || baseIn(folder, search).isPresent();
  }

  private static Optional<Path> baseIn(Path folder, SearchConfig search) {
    String snapshot = search.shipping().sentText().snapshot();
    return search
        .corpus()
        .base()
        .filter(any -> !snapshot.isEmpty())
        .map(any -> folder.resolve(snapshot).resolve(BASE));
  }

  /** Lets a search read what was sent with it from a folder of unpacked snapshots. */
  public static SearchConfig readFrom(Path folder, SearchConfig search) {
    SearchConfig next = in(folder, search).map(search::withText).orElse(search);
    return baseIn(folder, search).filter(Files::exists).map(next::withBase).orElse(next);
  }

  /**
   * Lets a local command read a run's own copy of its base model, and of its text if the submitted
   * path is missing.
   */
  public static ResolvedConfig orOfRun(ResolvedConfig stored, Path run) {
    ResolvedConfig config =
        baseIn(RunFile.TEXT.in(run), stored.settings())
            .or(() -> stored.settings().corpus().base().map(any -> RunFile.BASE.in(run)))
            .filter(Files::exists)
            // a fetched run has no copy, but once it has finished it needs only the tokens
            .or(
                () ->
                    stored
                        .settings()
                        .corpus()
                        .base()
                        .filter(any -> Files.exists(RunFile.TRAINING_RESULT.in(run)))
                        .map(any -> RunFile.BEST.in(run)))
            .map(
                copy ->
                    stored.with(BaseKeys.FOLDER_KEY, copy.toAbsolutePath().normalize().toString()))
            .orElse(stored);
    return in(RunFile.TEXT.in(run), config.settings())
        .filter(
            copy -> Files.exists(copy) && !Files.exists(Path.of(config.settings().corpus().path())))
        .map(
            copy ->
                config
                    .with("nas.corpus.path", copy.toAbsolutePath().normalize().toString())
                    .with(
                        "nas.corpus.files",
                        config.settings().corpus().reading().ofCopy().listing().label()))
        .orElse(config);
  }
}
