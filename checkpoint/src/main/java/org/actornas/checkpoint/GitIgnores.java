package org.actornas.checkpoint;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.eclipse.jgit.ignore.IgnoreNode;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the .gitignore files that apply in a folder. They need neither Git nor a repository.
 */
public final class GitIgnores {
  private final Path folder;
  private final IgnoreNode rules;
  private final @Nullable GitIgnores outer;

  private GitIgnores(Path folder, @Nullable GitIgnores outer) throws IOException {
    this(folder, outer, List.of(folder.resolve(".git/info/exclude"), folder.resolve(".gitignore")));
  }

  private GitIgnores(Path folder, @Nullable GitIgnores outer, List<Path> files) throws IOException {
    this.folder = folder;
    this.outer = outer;
    this.rules = new IgnoreNode();
    for (Path file : files) {
      if (Files.isRegularFile(file)) {
        byte[] bytes = Files.readAllBytes(file);
        boolean isWide = bytes.length > 0 && (bytes[0] & 0xFE) == 0xFE; // PowerShell writes UTF-16
        String text = new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        rules.parse(
            file.toString(),
            new ByteArrayInputStream(text.replace("\uFEFF", "").getBytes(StandardCharsets.UTF_8)));
      }
    }
  }

  /** Reads the rules of a folder, and of those above it in the same repository. */
  public static GitIgnores of(Path folder) throws IOException {
    return of(folder, List.of());
  }

  /**
   * Also reads rules that are not in the repository.
   *
   * @param weakest further files of rules, which apply from the top of the repository
   */
  public static GitIgnores of(Path folder, List<Path> weakest) throws IOException {
    Path top = folder;
    while (top != null && !Files.exists(top.resolve(".git"))) {
      top = top.getParent();
    }
    return new GitIgnores(
        folder,
        top == null || top.equals(folder)
            ? new GitIgnores(folder, null, weakest)
            : of(folder.resolveSibling(""), weakest));
  }

  /** Keeps all files of a folder out of {@code git add}, unless it has rules of its own. */
  public static void hide(Path folder) throws IOException {
    try {
      Files.writeString(folder.resolve(".gitignore"), "*\n", StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      // the user's rules stay
    }
  }

  public GitIgnores in(Path inner) throws IOException {
    return new GitIgnores(inner, this);
  }

  public boolean ignore(Path path) {
    Boolean ignored =
        rules.checkIgnored(folder.relativize(path).toString(), Files.isDirectory(path));
    return ignored != null ? ignored : outer != null && outer.ignore(path);
  }
}
