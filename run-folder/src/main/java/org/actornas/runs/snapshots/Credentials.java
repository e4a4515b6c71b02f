package org.actornas.runs.snapshots;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import org.actornas.runs.CodeVersion;

/** Recognizes the files that hold a credential, by their names and by their content. */
public final class Credentials {
  /** Matches the keys of well-known services, and an address with a password. */
  public static final Pattern KNOWN_FORM =
      Pattern.compile(
          "(?<![\\w/+-])(?:hf_[A-Za-z0-9]{30}|gh[pousr]_[A-Za-z0-9]{30}|github_pat_\\w{30}"
              + "|glpat-[\\w-]{20}|sk-(?:proj-|ant-)[\\w-]{30}|sk-[A-Za-z0-9]{32}"
              + "|AKIA[A-Z0-9]{16}\\b|AIza[\\w-]{35}|xox[abprs]-\\d{8}|pypi-AgE[\\w-]{30})"
              + "|://[\\w.-]++:(?!(?i:pass|pwd|secret|token|x+@))[\\w.~!+-]{6,}+@");

  private static final Pattern NAME =
      Pattern.compile(
          "(?i)id_(rsa|dsa|ecdsa|ed25519)(?!.*\\.pub).*|.+\\.(key|pem|p12|pfx|jks|keystore|ppk|kdbx|tfvars|tfstate)"
              + "|.*\\.env|\\.env\\..+|\\.envrc|[._]netrc|\\.(pypirc|npmrc|pgpass|git-credentials|s3cfg|boto|htpasswd)"
              + "|kaggle\\.json|kubeconfig|rclone\\.conf|stored_tokens|(auth|keys)\\.(json|ya?ml|toml)"
              + "|(.*[._-])?(credentials?|secrets?|passwords?|api[_-]?keys?|service[_-]?account)"
              + "([_-][^.]*)?(\\.(json|ya?ml|toml|ini|cfg|conf|properties))?"
              + "|((http|hf|access|auth|api|github|wandb)[_-])?token(\\.(txt|json))?"
              + "|(api[_-]?key|credentials|password|secret)\\.txt");

  private static final Set<String> FOLDERS =
      Set.of(".ssh", ".aws", ".azure", ".gnupg", ".kube", ".docker");

  private static final Pattern SETTINGS =
      Pattern.compile("(?i).+\\.(json|ya?ml|toml|ini|cfg|conf|gin|properties)|Makefile");

  /** A longer file of settings is data, such as a vocabulary or a table. */
  private static final int LONGEST_SETTINGS = 64 << 10;

  private static final int LONGEST_CODE = 1 << 20;

  private static final Pattern PRIVATE_KEY =
      Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----(\\r?\\n|\\\\n)[\\w/+]");

  /** Matches the start of an assignment to a name such as {@code api_key}, but not pad_token. */
  private static final String ASSIGNMENT =
      "(?i)(?:api[_-]?key|(?:secret|access|private|auth|wandb|openai)[_-]?key|secret|passw(?:or)?d"
          + "|(?:(?<![\\w-])|(?:hf|hub|auth|api|access|refresh|github|gitlab|wandb|bot|nas)[_-])token)"
          + "[\"']?]?[ \\t]*[:=][ \\t]*";

  /** Leaves out numbers, paths and the names of variables. */
  private static final String VALUE = "(?!(?-i:[A-Z_]+|[\\d.]+)[\"'\\s,}]|[./~])[\\w/+=.!@#%*-]{8}";

  private static final Pattern IN_SETTINGS = Pattern.compile(ASSIGNMENT + "[\"']?" + VALUE);
  private static final Pattern IN_QUOTES = Pattern.compile(ASSIGNMENT + "[\"']" + VALUE);

  /** Code also assigns expressions and placeholders, so only a literal with a digit counts. */
  private static final Pattern IN_CODE =
      Pattern.compile(
          ASSIGNMENT
              + "[\"']?(?=[\\w/+=-]*\\d)(?=[\\w/+=-]*[a-z])[a-z0-9][\\w/+=-]{19,}+(?![(.\\[])");

  private Credentials() {}

  public static boolean areIn(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    String folder = String.valueOf(file.resolveSibling("").getFileName());
    if (FOLDERS.contains(folder)) {
      return true;
    }
    if (CodeVersion.SOURCE_FILE.matcher(name).matches() || name.endsWith(".ipynb")) {
      return areInCode(name, start(file, LONGEST_CODE));
    }
    if (NAME.matcher(name).matches() || folder.matches("(?i)\\.?(secrets|credentials)")) {
      return true;
    }
    if (Files.size(file) > LONGEST_SETTINGS) {
      return false;
    }
    String text = start(file, LONGEST_SETTINGS);
    if (SETTINGS.matcher(name).matches()) {
      return hasOne(text, IN_SETTINGS);
    }
    // Rows of data may quote a key, so any other file counts only if it begins with one.
    return PRIVATE_KEY.matcher(text).lookingAt() || KNOWN_FORM.matcher(text).lookingAt();
  }

  /** A shell script assigns as settings do, and a file such as secrets.py has no placeholders. */
  private static boolean areInCode(String name, String code) {
    boolean isNamedSo = NAME.matcher(name.substring(0, name.lastIndexOf('.'))).matches();
    return hasOne(code, name.matches(".+\\.(ba)?sh") ? IN_SETTINGS : IN_CODE)
        || (isNamedSo && IN_QUOTES.matcher(code).find());
  }

  private static boolean hasOne(String text, Pattern assignment) {
    return PRIVATE_KEY.matcher(text).find()
        || KNOWN_FORM.matcher(text).find()
        || assignment.matcher(text).find();
  }

  /** Returns the first bytes of a file as text. */
  public static String start(Path file, int bytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(bytes), StandardCharsets.UTF_8);
    }
  }
}
