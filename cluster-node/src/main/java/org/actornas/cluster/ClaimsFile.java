package org.actornas.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.work.Claim;
import org.actornas.runs.json.JsonText;
import org.slf4j.LoggerFactory;

/**
 * {@code claims.json}: tells the next leader which trials still run. Without the file, other
 * workers may repeat them.
 */
record ClaimsFile(List<Claim> claims) {
  /** Writes the file. Returns the number of claims that it has. */
  static int leave(Fence run, List<Claim> claims) {
    try {
      if (!claims.isEmpty()) {
        run.write(
            RunFile.CLAIMS.in(run.run()),
            JsonText.write(new ClaimsFile(claims)).getBytes(StandardCharsets.UTF_8));
      }
      return claims.size();
    } catch (IOException e) {
      LoggerFactory.getLogger(ClaimsFile.class)
          .warn("the running trials cannot be noted, so the next leader may repeat them", e);
      return 0;
    }
  }

  /** Reads the file and deletes it. */
  static List<Claim> take(Fence run) {
    Path file = RunFile.CLAIMS.in(run.run());
    try {
      Optional<ClaimsFile> left = JsonText.readFile(file, ClaimsFile.class);
      run.delete(file);
      return left.map(ClaimsFile::claims).orElse(List.of());
    } catch (IOException e) {
      return List.of();
    }
  }
}
