package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the files of the trials that can no longer win. Not thread-safe; calls block. */
public final class KeptFiles {
  /** The list of the files that an evaluation's folder on the core node lacks. */
  public static final String LEFT = "left-on-node.txt";

  /** The empty file that marks a folder in which a process that serves later trials has started. */
  public static final String IN_USE = ".in-use";

  /** The files that nas itself writes for an evaluation. They always stay. */
  public static final List<String> OUTPUT =
      List.of("architecture.json", "stdout.txt", "stderr.txt", LEFT, FailedAttempt.MARK);

  private static final Logger LOG = LoggerFactory.getLogger(KeptFiles.class);

  private final Path run;
  private final int count;
  private final boolean hasFront;
  private final Ranking ranking;
  private final Map<Long, Integer> trialsOfStep = new HashMap<>();
  private final Set<Architecture> confirmed = new HashSet<>();

  /** The folders that have not been cleared. */
  private final Map<Architecture, List<Place>> full = new HashMap<>();

  /**
   * @param index the position of a trial among those of its step
   */
  private record Place(long step, int index) {}

  /**
   * @param count how many of the best architectures keep their files, besides the front
   */
  public KeptFiles(Path run, Objectives objectives, int count) {
    this.run = run;
    this.count = count;
    this.hasFront = !objectives.others().isEmpty(); // with one objective, it would be all ties
    this.ranking = new Ranking(objectives);
  }

  /** Adds trials in the order of the history. */
  public void add(List<Trial> trials) {
    for (Trial trial : trials) {
      var _ = ranking.add(trial);
      if (trial.confirms()) {
        confirmed.add(trial.architecture());
      }
      Place place = new Place(trial.step(), trialsOfStep.merge(trial.step(), 1, Integer::sum) - 1);
      full.computeIfAbsent(trial.architecture(), first -> new ArrayList<>()).add(place);
    }
  }

  /**
   * Deletes the files of all but the best. A checkpoint must cover all added trials: a trial that a
   * crash undoes may be worse when it runs again.
   *
   * @param isOver whether the search has ended
   */
  public void deleteOthers(boolean isOver) {
    Set<Architecture> others = new HashSet<>(full.keySet());
    // Further confirmations, also in an extended search, can make any of these the winner.
    others.removeAll(confirmed);
    ranking.best(count).forEach(entry -> others.remove(entry.architecture()));
    if (hasFront) {
      ranking.front().forEach(entry -> others.remove(entry.architecture()));
    }
    for (Architecture other : others) {
      full.getOrDefault(other, List.of()).removeIf(place -> clear(place, isOver));
    }
    full.values().removeIf(List::isEmpty);
  }

  /** Returns false if the folder must wait. */
  private boolean clear(Place place, boolean isOver) {
    Path step = RunFile.evaluation(run, place.step());
    boolean isOnly =
        trialsOfStep.getOrDefault(place.step(), 0) == 1
            && OUTPUT.stream().map(step::resolve).anyMatch(Files::exists);
    Path folder = isOnly ? step : step.resolve(Integer.toString(place.index()));
    if (!Stream.of(step, folder)
        .allMatch(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))) {
      return Files.exists(
          folder, LinkOption.NOFOLLOW_LINKS); // after a full disk, it may come later
    }
    if (!isOver && Files.exists(folder.resolve(IN_USE))) {
      return false;
    }
    try {
      for (Path file : Disk.list(folder)) {
        if (OUTPUT.stream().noneMatch(file::endsWith)) {
          Disk.deleteAny(file);
        }
      }
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_TIDIED.log(LOG, folder, e.toString());
    }
    return Files.notExists(folder.resolve(LEFT));
  }
}
