package org.actornas.search.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs the config.conf of a run that starts programs, so that a user can tell their own runs from
 * copied ones.
 *
 * @param keyFile has the user's random key, once they have signed
 */
public record Signature(Path keyFile) {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;
  private static final Pattern LINE = Pattern.compile("(?m)^# signed by (\\w+): (\\w+)\\R");

  /** Who has written a configuration. */
  public enum Author {
    THIS_USER,
    OTHER_USER,
    /** The text has no signature, or has been edited since this user signed it. */
    UNKNOWN
  }

  public static Signature ofThisUser() {
    return new Signature(Path.of(System.getProperty("user.home"), ".config", "actor-nas", "key"));
  }

  /** Returns the text with its signature, or unchanged if the user has no home for a key. */
  public String addedTo(String text) {
    return key()
        .or(this::newKey)
        .map(key -> text + "# signed by %s: %s\n".formatted(user(key), code(key, text)))
        .orElse(text);
  }

  public Author authorOf(String signed) {
    Matcher line = LINE.matcher(signed);
    if (!line.find()) {
      return Author.UNKNOWN;
    }
    Optional<byte[]> key = key().filter(own -> user(own).equals(line.group(1)));
    if (key.isEmpty()) {
      return Author.OTHER_USER;
    }
    String text = signed.substring(0, line.start()) + signed.substring(line.end());
    return code(key.get(), text).equals(line.group(2)) ? Author.THIS_USER : Author.UNKNOWN;
  }

  private Optional<byte[]> key() {
    try {
      return Optional.of(Files.readAllBytes(keyFile)).filter(key -> key.length == KEY_BYTES);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** A link fails if it exists, so two first searches at once get the same key. */
  private Optional<byte[]> newKey() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    try {
      Path folder = Files.createDirectories(keyFile.resolveSibling(""));
      Path draft = Files.createTempFile(folder, "key", null); // only its owner can read it
      try {
        Files.createLink(keyFile, Files.write(draft, key));
      } finally {
        Files.delete(draft);
      }
      return Optional.of(key);
    } catch (FileAlreadyExistsException e) {
      return key();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String user(byte[] key) {
    return code(key, "").substring(0, 8);
  }

  private static String code(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("each Java has " + ALGORITHM, e);
    }
  }
}
