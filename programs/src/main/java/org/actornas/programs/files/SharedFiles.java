package org.actornas.programs.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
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
import org.actornas.protocol.work.Report;

/**
 * Notices when a trial overwrites a file that another one has written, or inherits a folder that
 * the command names. Any other file that is written once, only grows, or keeps its content is
 * harmless. All workers of a process share an instance, because a running trial may save its own
 * file many times.
 */
public final class SharedFiles {
  private static final int FIRST_LOOKS = 20;
  private static final int TRIALS_PER_LATER_LOOK = 50;
  private static final int FILES_READ_PER_LOOK = 100;
  private static final int SAMPLES = 16;
  private static final int SAMPLE_BYTES = 4096;

  private final ProgramSettings program;
  private final NavigableSet<Long> running = new TreeSet<>();
  private final Map<Path, SharedPlaces.Stamp> stamps = new HashMap<>();
  private final Map<Path, Written> written = new HashMap<>();
  private final Set<Path> atFirstEmpty = new HashSet<>();
  private long begun;
  private long succeeded;
  private boolean hasWarned;

  /** All trials below this number had ended at the previous look. */
  private long endedBelow;

  /**
   * A file that was written during the search.
   *
   * @param author the latest trial that can have been the first to write it
   */
  private record Written(long author, long size, long checksum) {}

  public SharedFiles(ProgramSettings program) {
    this.program = program;
  }

  /**
   * Returns a method that raises a doubt about the first overwritten file.
   *
   * @param evaluations the parent of the trials' own folders
   */
  public EvaluationMethod watching(EvaluationMethod method, Path evaluations) {
    SharedPlaces places = new SharedPlaces(program, evaluations);
    return new EvaluationMethod() {
      @Override
      public Report run(String name, String architectureJson, StepListener steps) {
        inherited(places).map(SharedFiles::doubtOfFolder).ifPresent(steps::doubted);
        long trial = begin(places);
        Report result;
        try {
          result = method.run(name, architectureJson, steps);
        } finally {
          end(trial);
        }
        if (!result.hasFailed()) {
          look(places).map(SharedFiles::doubt).ifPresent(steps::doubted);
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

  private static String doubt(Path file) {
    return "%s was overwritten during several trials. If they write it, it may not be the best trial's, and a trial may have read another's. Let each trial write to its own folder: %s in a command, NAS_TRIAL_DIRECTORY in a program, or actornas.directory() in Python"
        .formatted(file.toString().replaceAll("\\p{Cc}", "?"), DirectoryPlaceholder.TEXT);
  }

  private static String doubtOfFolder(Path folder) {
    return "the command names the folder %s, which an earlier trial has filled. If the program saves its model there, the next trial may continue from it. Let each trial write to its own folder, %s. If it has data that all trials share, fill it before the search"
        .formatted(folder.toString().replaceAll("\\p{Cc}", "?"), DirectoryPlaceholder.TEXT);
  }

  /** Returns a named folder that trials have filled, and from then on nothing. */
  private synchronized Optional<Path> inherited(SharedPlaces places) {
    if (atFirstEmpty.isEmpty() || begun > FIRST_LOOKS + 2L * running.size()) {
      return Optional.empty();
    }
    Optional<Path> filled =
        places.namedFolders(true).stream().filter(atFirstEmpty::contains).findFirst();
    if (filled.isPresent()) {
      atFirstEmpty.clear();
      hasWarned = true; // its overwritten files have the same cause and remedy
    }
    return filled;
  }

  private synchronized long begin(SharedPlaces places) {
    if (begun == 0) {
      atFirstEmpty.addAll(places.namedFolders(false));
      stamps.putAll(places.files());
    }
    running.add(++begun);
    return begun;
  }

  private synchronized void end(long trial) {
    running.remove(trial);
  }

  /** Returns the largest overwritten file, and from then on nothing. */
  private synchronized Optional<Path> look(SharedPlaces places) {
    // With many workers, the first trials all overlap, and so show nothing.
    if (hasWarned
        || (++succeeded > FIRST_LOOKS + 2L * running.size()
            && succeeded % TRIALS_PER_LATER_LOOK != 0)) {
      return Optional.empty();
    }
    Map<Path, SharedPlaces.Stamp> files = places.files();
    stamps.keySet().retainAll(files.keySet());
    written.keySet().retainAll(files.keySet());
    List<Map.Entry<Path, SharedPlaces.Stamp>> changed =
        files.entrySet().stream()
            .filter(file -> !file.getValue().equals(stamps.get(file.getKey())))
            .sorted(Comparator.comparingLong(file -> -file.getValue().size()))
            .toList();
    stamps.putAll(files);
    for (int i = 0; i < changed.size(); i++) {
      Path file = changed.get(i).getKey();
      if (i >= FILES_READ_PER_LOOK) {
        written.remove(file); // its checksum is out of date
      } else if (noteWrite(file, changed.get(i).getValue().size())) {
        hasWarned = true;
        return Optional.of(file);
      }
    }
    endedBelow = running.isEmpty() ? begun + 1 : running.first();
    return Optional.empty();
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
