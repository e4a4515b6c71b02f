package org.actornas.cluster.security;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.checkpoint.GitIgnores;

/**
 * Creates a cluster's certificates in a folder: {@code ca.crt} and {@code ca.key} for the
 * authority, {@code NODE.crt} and {@code NODE.key} for each node. It never overwrites a file.
 */
public final class CertificateFolder {
  /** The default name of a cluster. */
  public static final String DEFAULT_CLUSTER = "actor-nas";

  private static final String AUTHORITY = "ca";

  /** Matches names that are valid both as DNS names and as file names. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?=.{1,63}$)[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*");

  private static final Pattern OTHER_CHARACTER = Pattern.compile("[^a-z0-9.-]");
  private static final int MOST_CHARACTERS = 63;

  private static final int KEY_BITS = 3072;

  private final Path folder;
  private final int keyBits;
  private final Clock clock;

  /**
   * @param folder the folder, which is created if it does not exist
   * @param clock determines when new certificates become valid
   */
  public CertificateFolder(Path folder, Clock clock) {
    this(folder, clock, KEY_BITS);
  }

  CertificateFolder(Path folder, Clock clock, int keyBits) {
    this.keyBits = keyBits;
    this.folder = folder;
    this.clock = clock;
  }

  /** How long new certificates are valid, for the authority and for the nodes. */
  public record Validity(Duration authority, Duration nodes) {}

  /**
   * A certificate in the folder.
   *
   * @param made whether {@link #add} has just created it
   */
  public record Entry(Path file, Instant expires, boolean made) {}

  /**
   * The requested certificates.
   *
   * @param cluster the name of the cluster
   * @param nodes the certificates of the nodes, in the requested order
   */
  public record Entries(String cluster, Entry authority, List<Entry> nodes) {
    public Entries {
      nodes = List.copyOf(nodes);
    }
  }

  /** Whether a string can be the name of a node or a cluster. */
  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  /**
   * Creates the certificates of the authority and the nodes if they are missing. Validates those
   * that already exist.
   *
   * @param cluster the name of the cluster. If it is empty, the name is taken from the existing
   *     authority. Without an authority, the default name is used
   * @throws IllegalArgumentException if a name is not a lower-case DNS name, or is {@code ca}
   * @throws UnusableCertificateException if an existing file can't be used; in this case, nothing
   *     was written
   * @throws IOException if a file can't be written
   */
  public Entries add(Optional<String> cluster, List<String> nodes, Validity validity)
      throws UnusableCertificateException, IOException {
    cluster.ifPresent(CertificateFolder::requireName);
    Set<String> names = new LinkedHashSet<>(nodes);
    for (String name : names) {
      requireName(name);
      if (name.equals(AUTHORITY)) {
        throw new IllegalArgumentException(
            "'ca' is the name of the authority; choose another name for the node");
      }
    }
    Pair authorityFiles = new Pair(AUTHORITY, TlsFile.AUTHORITY);
    boolean hasAuthority = authorityFiles.exists();
    for (String name : names) {
      Pair files = new Pair(name, TlsFile.CERTIFICATE);
      if (files.exists()) {
        requireUsable(files, authorityFiles);
      }
    }
    CertificateAuthority authority =
        hasAuthority
            ? read(authorityFiles)
            : CertificateAuthority.create(
                cluster.orElse(DEFAULT_CLUSTER),
                CertificateAuthority.newKeys(keyBits),
                clock.instant(),
                validity.authority());
    String known = clusterOf(authority, cluster, authorityFiles);
    if (!hasAuthority) {
      createFolder();
      authorityFiles.write(authority.identity());
    }
    List<Entry> entries = new ArrayList<>();
    for (String name : names) {
      Pair files = new Pair(name, TlsFile.CERTIFICATE);
      boolean missing = !files.exists();
      if (missing) {
        files.write(
            authority.issue(
                known,
                name,
                CertificateAuthority.newKeys(keyBits),
                clock.instant(),
                validity.nodes()));
      }
      entries.add(files.entry(missing));
    }
    return new Entries(known, authorityFiles.entry(!hasAuthority), entries);
  }

  private static void requireName(String name) {
    if (!isName(name)) {
      String near = name.toLowerCase(Locale.ROOT).replaceAll("[_ ]", "-");
      throw new IllegalArgumentException(
          "'%s' can't be a name: %s%s"
              .formatted(name, mistake(name), isName(near) ? ". Did you mean " + near + "?" : ""));
    }
  }

  /** Explains which rule an invalid name breaks. */
  private static String mistake(String name) {
    Matcher other = OTHER_CHARACTER.matcher(name);
    if (other.find()) {
      return "it has '%s', but only lower-case letters, digits, '-' and '.' are allowed"
          .formatted(other.group());
    }
    return name.length() > MOST_CHARACTERS
        ? "it has %d characters, but at most %d are allowed"
            .formatted(name.length(), MOST_CHARACTERS)
        : "it must begin and end with a letter or digit, and have one on both sides of each '.'";
  }

  private CertificateAuthority read(Pair files) throws UnusableCertificateException {
    CertificateAuthority authority =
        new CertificateAuthority(
            new CertifiedKey(files.key.key(), files.certificate.onlyCertificate()));
    new CertificateChecks(clock.instant())
        .requireAuthority(files.certificate, authority.identity().certificate());
    if (!authority.identity().fits()) {
      throw files.key.unusable("it is not the key of " + files.certificate.path());
    }
    return authority;
  }

  private static String clusterOf(
      CertificateAuthority authority, Optional<String> asked, Pair files)
      throws UnusableCertificateException {
    Optional<String> known = authority.cluster();
    if (known.isEmpty() && asked.isEmpty()) {
      throw files.certificate.unusable("it has no name of a cluster (O=...); use --cluster");
    }
    if (known.isPresent() && asked.isPresent() && !known.equals(asked)) {
      throw files.certificate.unusable(
          "it is the authority of cluster '%s', not of '%s'; choose another folder"
              .formatted(known.get(), asked.get()));
    }
    return known.or(() -> asked).orElseThrow();
  }

  private void requireUsable(Pair files, Pair authority) throws UnusableCertificateException {
    var _ =
        ClusterTls.check(
            new NodeCertificates(
                files.key.path(), files.certificate.path(), authority.certificate.path()),
            clock);
  }

  /**
   * Creates a folder that only its owner can open and Git ignores, because it will contain private
   * keys.
   */
  private void createFolder() throws IOException {
    if (!Files.isDirectory(folder)) {
      Path parent = folder.toAbsolutePath().getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
      Files.createDirectory(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      GitIgnores.hide(folder);
    }
  }

  /** The files of a key and its certificate. Either both files exist, or neither does. */
  private final class Pair {
    private final PemFile key;
    private final PemFile certificate;

    Pair(String name, TlsFile part) {
      this.key = new PemFile(folder.resolve(name + ".key"), TlsFile.KEY);
      this.certificate = new PemFile(folder.resolve(name + ".crt"), part);
    }

    boolean exists() throws UnusableCertificateException {
      if (key.exists() != certificate.exists()) {
        PemFile there = key.exists() ? key : certificate;
        PemFile missing = key.exists() ? certificate : key;
        throw missing.unusable(
            "it is missing, but %s exists; restore it, or move both files to create new ones"
                .formatted(there.path()));
      }
      return key.exists();
    }

    void write(CertifiedKey identity) throws IOException {
      try {
        key.write(identity.key());
        certificate.write(identity.certificate());
      } catch (FileAlreadyExistsException ofAnotherProcess) {
        throw ofAnotherProcess;
      } catch (IOException e) {
        Files.deleteIfExists(key.path());
        Files.deleteIfExists(certificate.path());
        throw e;
      }
    }

    Entry entry(boolean made) throws UnusableCertificateException {
      return new Entry(
          certificate.path(), certificate.certificate().getNotAfter().toInstant(), made);
    }
  }
}
