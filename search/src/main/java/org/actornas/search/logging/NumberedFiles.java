package org.actornas.search.logging;

import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.RolloverFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Renames full log files: {@code core-1.jsonl} becomes {@code core-1.1.jsonl}, and the older {@code
 * core-1.1.jsonl} becomes {@code core-1.2.jsonl}. Logback's own policies are not used, because they
 * take the path as a pattern, in which a backslash or a percent sign has a special meaning.
 */
final class NumberedFiles extends RollingPolicyBase {
  private final Path file;
  private final int most;

  /**
   * @param file the log, which ends with {@code .jsonl}
   * @param most the number of full files to keep
   */
  NumberedFiles(Path file, int most) {
    this.file = file;
    this.most = most;
  }

  private Path numbered(int number) {
    String name = String.valueOf(file.getFileName()).replaceFirst("\\.jsonl$", "");
    return file.resolveSibling("%s.%d.jsonl".formatted(name, number));
  }

  @Override
  public void rollover() {
    try {
      for (int number = most; number > 0; number--) {
        Path full = number == 1 ? file : numbered(number - 1);
        if (Files.exists(full)) {
          Files.move(full, numbered(number), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    } catch (IOException e) {
      throw new RolloverFailure("the log can't be renamed: " + e, e);
    }
  }

  @Override
  public String getActiveFileName() {
    return file.toString();
  }
}
