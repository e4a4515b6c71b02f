package org.actornas.search.migration;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.work.Work.TrainModel;

/**
 * The newest state of a supernet's architecture that an earlier release trained without the actors.
 * Its name says how far the training is. It becomes the first state of a new run.
 */
public record StoredSubnet(Path file, int restarts, int minibatches) {
  private static final Pattern NAME = Pattern.compile("finals-([0-3])-([1-9]\\d{0,8})\\.zip");

  /** Empty if the folder has no state before the end of a training of this length. */
  public static Optional<StoredSubnet> in(Path run, int length) throws IOException {
    Path copies = RunFile.copies(run);
    List<Path> files = Files.isDirectory(copies) ? Disk.list(copies) : List.of();
    return files.stream()
        .map(file -> NAME.matcher(file.getFileName().toString()))
        .filter(name -> name.matches() && Integer.parseInt(name.group(2)) < length)
        .map(
            name ->
                new StoredSubnet(
                    copies.resolve(name.group()),
                    Integer.parseInt(name.group(1)),
                    Integer.parseInt(name.group(2))))
        .max(
            Comparator.comparingInt(StoredSubnet::restarts)
                .thenComparingInt(StoredSubnet::minibatches));
  }

  /**
   * Returns the keys that let the first lease of one worker end at this state, and that keep the
   * state's learning rate.
   */
  public Map<String, Object> keys(Config run) {
    int length = run.getInt("nas.finals.minibatches");
    String lease = "nas.finals.minibatches-per-lease";
    String rate = "nas.supernet.rate-factor";
    return Map.of(
        "nas.workers.count",
        1,
        rate,
        List.of(1.0, 1.0 / 2, 1.0 / 8, 1.0 / 64).get(restarts) * run.getDouble(rate),
        lease,
        Math.max(minibatches, run.getInt(lease)),
        "nas.finals.rounds",
        List.of(
            Map.of("goal", minibatches, "total", length), Map.of("goal", length, "total", length)));
  }

  /** Puts the state where the worker of a new run begins. */
  public void write(Path run) throws IOException {
    Path copies = Files.createDirectories(RunFile.copies(run));
    Files.copy(file, copies.resolve(TrainModel.FIRST_STATE + ".zip"));
  }
}
