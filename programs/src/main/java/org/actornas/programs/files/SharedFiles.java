package org.actornas.programs.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32;
import org.actornas.programs.command.DirectoryPlaceholder;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * Ends a search in which a trial overwrites a file that a better one has written, or inherits a
 * model from a folder that the command names, or whose input changes. A file that is written once,
 * only grows, or keeps its content is harmless. So is one that only each new best trial replaces.
 * All workers of a process share an instance, because a running trial may save its own file many
 * times.
 */
public final class SharedFiles {
  private static final int FIRST_LOOKS = 20;
  private static final int TRIALS_PER_LATER_LOOK = 50;
  private static final int FILES_READ_PER_LOOK = 100;
  private static final int SAMPLES = 16;
  private static final int SAMPLE_BYTES = 4096;

  /** More new best trials in a row that overwrite a file suggest that each continues from it. */
  private static final int MOST_IMPROVEMENTS = 5;

  private final ProgramSettings program;
  private final Objectives objectives;
  private final NavigableSet<Long> running = new TreeSet<>();
  private final Map<Path, SharedPlaces.Stamp> stamps = new HashMap<>();
  private final Map<Path, Written> written = new HashMap<>();
  private final Map<Path, Long> unchangedInputs = new HashMap<>();
  private final Set<Path> atFirstEmpty = new HashSet<>();
  private long begun;
  private long succeeded;
  private Optional<Trial> best = Optional.empty();
  private int improvements;

  /** All trials below this number had ended at the previous look. */
  private long endedBelow;

  /**
   * A file that was written during the search.
   *
   * @param author the latest trial that can have been the first to write it
   */
  private record Written(long author, long size, long checksum) {}

  public SharedFiles(ProgramSettings program, Objectives objectives) {
    this.program = program;
    this.objectives = objectives;
  }

  /**
   * Returns a method that rejects the trial that shows a shared file.
   *
   * @param evaluations the parent of the trials' own folders
   */
  public EvaluationMethod watching(EvaluationMethod method, Path evaluations) {
    SharedPlaces places = new SharedPlaces(program, evaluations);
    return new EvaluationMethod() {
      @Override
      public Report run(String name, String architectureJson, StepListener steps) {
        Optional<Path> model = inherited();
        if (model.isPresent()) {
          return Report.rejection(inheritedReason(model.get()));
        }
        long trial = begin(places);
        Report result;
        try {
          result = method.run(name, architectureJson, steps);
        } finally {
          end(trial);
        }
        if (!result.hasFailed()) {
          harm(places, result).ifPresent(steps::rejected);
        }
        return result;
      }

      @Override
      public String code() {
        return method.code();
      }

      @Override
      public void close() {
        method.close();
      }
    };
  }

  private static String overwrittenReason(Path file) {
    return "%s was overwritten again. All trials share this file, so it is not the best trial's, and a trial may have read another's. Let each trial write to its own folder: %s in a command, NAS_TRIAL_DIRECTORY in a program, or actornas.directory() in Python. If they may share it, put log or cache into its name"
        .formatted(printable(file), DirectoryPlaceholder.TEXT);
  }

  private static String changedReason(Path input) {
    return "%s had changed, so the results of the trials are not comparable. If the trials write this file, let them write to %s"
        .formatted(printable(input), DirectoryPlaceholder.TEXT);
  }

  private static String inheritedReason(Path model) {
    return "the command names a folder in which an earlier trial has saved %s, so this trial might continue from that model. Let each trial write to its own folder, %s. If all trials should read this file, create it before the search"
        .formatted(printable(model), DirectoryPlaceholder.TEXT);
  }

  private static String printable(Path path) {
    return path.toString().replaceAll("\\p{Cc}", "?");
  }

  /** Returns a model that a trial has saved in a named folder. */
  private synchronized Optional<Path> inherited() {
    if (begun > FIRST_LOOKS + 2L * running.size()) {
      return Optional.empty();
    }
    return atFirstEmpty.stream()
        .flatMap(folder -> SharedPlaces.modelIn(folder).stream())
        .findFirst();
  }

  private synchronized long begin(SharedPlaces places) {
    if (begun == 0) {
      atFirstEmpty.addAll(places.emptyPaths());
      stamps.putAll(places.files());
      stamps.keySet().stream()
          .filter(places::isInput)
          .forEach(file -> content(file).ifPresent(sum -> unchangedInputs.put(file, sum)));
    }
    running.add(++begun);
    return begun;
  }

  private synchronized void end(long trial) {
    running.remove(trial);
  }

  private synchronized Optional<String> harm(SharedPlaces places, Report result) {
    return changedInput()
        .map(SharedFiles::changedReason)
        .or(() -> harmed(places, result).map(SharedFiles::overwrittenReason));
  }

  /** A file that has changed by the end of the first trial is an output. */
  private Optional<Path> changedInput() {
    List<Path> changed =
        unchangedInputs.entrySet().stream()
            .filter(file -> !content(file.getKey()).orElse(file.getValue()).equals(file.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    changed.forEach(unchangedInputs::remove);
    return changed.stream().filter(_ -> succeeded > 0).findFirst();
  }

  private static Optional<Long> content(Path file) {
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "r")) {
      return Optional.of(content.length() ^ checksum(content, content.length()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns an overwritten file, unless it now belongs to the best trial. */
  private synchronized Optional<Path> harmed(SharedPlaces places, Report result) {
    Trial trial = Trial.of(succeeded, Architecture.of(0), result);
    boolean isBest = best.filter(one -> objectives.bestFirst().compare(one, trial) < 0).isEmpty();
    if (isBest) {
      best = Optional.of(trial);
    }
    succeeded++;
    // With many workers, the first trials all overlap, and so show nothing.
    boolean isEarly = succeeded <= FIRST_LOOKS + 2L * running.size();
    // A later look comes in pairs, because only the second one knows which trial has written.
    long place = succeeded % TRIALS_PER_LATER_LOOK;
    if (!isEarly && place > 1) {
      return Optional.empty();
    }
    Optional<Path> overwritten = look(places);
    if (!isEarly && place == 0) {
      return Optional.empty();
    }
    improvements = isBest && overwritten.isPresent() ? improvements + 1 : 0;
    return overwritten.filter(_ -> !isBest || improvements > MOST_IMPROVEMENTS);
  }

  /** Returns the largest file that was overwritten since the previous look. */
  private Optional<Path> look(SharedPlaces places) {
    Map<Path, SharedPlaces.Stamp> files = places.files();
    stamps.keySet().retainAll(files.keySet());
    written.keySet().retainAll(files.keySet());
    List<Map.Entry<Path, SharedPlaces.Stamp>> changed =
        files.entrySet().stream()
            .filter(file -> !file.getValue().equals(stamps.get(file.getKey())))
            .filter(file -> places.mayBeOutput(file.getKey()))
            .sorted(Comparator.comparingLong(file -> -file.getValue().size()))
            .toList();
    stamps.putAll(files);
    List<Path> overwritten = new ArrayList<>();
    for (int i = 0; i < changed.size(); i++) {
      Path file = changed.get(i).getKey();
      if (i >= FILES_READ_PER_LOOK) {
        written.remove(file); // its checksum is out of date
      } else if (noteWrite(file, changed.get(i).getValue().size())) {
        overwritten.add(file);
      }
    }
    endedBelow = running.isEmpty() ? begun + 1 : running.first();
    return overwritten.stream().findFirst();
  }

  /** Returns whether the file has lost bytes that an ended trial had written. */
  private boolean noteWrite(Path file, long size) {
    Written before = written.remove(file);
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "r")) {
      written.put(
          file,
          new Written(before == null ? begun : before.author(), size, checksum(content, size)));
      return before != null
          && before.author() < endedBelow
          && (size < before.size() || checksum(content, before.size()) != before.checksum());
    } catch (IOException e) {
      return false; // the file is unreadable, or is being replaced
    }
  }

  /** Reads evenly spread samples of a file's first bytes, because a model may have gigabytes. */
  private static long checksum(RandomAccessFile file, long length) throws IOException {
    CRC32 sum = new CRC32();
    byte[] sample = new byte[(int) Math.min(length, SAMPLE_BYTES)];
    for (int i = 0; i < SAMPLES; i++) {
      file.seek((length - sample.length) * i / (SAMPLES - 1));
      file.readFully(sample);
      sum.update(sample);
    }
    return sum.getValue();
  }
}
