package org.actornas.deploy.command;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.OwnStrategy;
import org.actornas.search.problem.SearchProgram;
import org.actornas.search.text.FailureText;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.MatrixUnits;
import org.actornas.tensorflow.NativeCache;
import org.actornas.tensorflow.Precision;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.actornas.transfer.FreeSpace;

/** The checks of {@code nas doctor}. */
final class Machine {
  private static final long GIB = 1L << 30;

  /**
   * The vocabulary size of Penn Treebank. The memory estimate uses it if the corpus can't be read.
   */
  private static final int USUAL_VOCABULARY = 10_000;

  private Machine() {}

  /** Checks everything but TensorFlow. */
  static List<Check> checks(ResolvedConfig config) {
    SearchConfig settings = config.settings();
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    Runtime runtime = Runtime.getRuntime();
    List<Check> checks = new ArrayList<>();
    checks.add(Check.ok("java", Runtime.version() + ", " + System.getProperty("java.vm.name")));
    int heap = checks.size();
    checks.add(heap(runtime.maxMemory(), GIB / 2));
    checks.add(cores(runtime.availableProcessors(), settings.workers().count()));
    Optional<String> program = settings.problem().presentation().program();
    program.ifPresent(name -> checks.add(program(settings, name)));
    if (!settings.run().strategyClass().isEmpty()) {
      checks.add(strategy(settings));
    }
    if (settings.text().isEmpty()) {
      checks.add(disk("run folder", settings.run().directory(), GIB));
      return checks;
    }
    int maxVocabulary = settings.corpus().maxVocabulary();
    int words = maxVocabulary == 0 ? USUAL_VOCABULARY : maxVocabulary;
    long tokens = 0;
    try {
      CorpusChecks.requireFiles(config);
      Corpus corpus = settings.corpus().load();
      words = corpus.vocabulary().size();
      for (Split split : Split.values()) {
        tokens += corpus.tokens(split).length;
      }
      var _ = settings.problem().load();
      String detail =
          "%s, %,d tokens, %,d %s"
              .formatted(
                  corpus.name(),
                  tokens,
                  words,
                  corpus.lexicon().reading().isRaw() ? "subwords" : "words");
      checks.add(
          corpus
              .doubt()
              .map(doubt -> Check.warning("corpus", detail + "; " + doubt))
              .orElse(Check.ok("corpus", detail)));
      checks.add(unknownWords(corpus.unknownWords()));
    } catch (CommandException | SearchFailedException e) {
      checks.add(Check.bad("corpus", String.valueOf(e.getMessage())));
    }
    if (program.isEmpty()) {
      checks.set(
          heap,
          heap(runtime.maxMemory(), Math.max(GIB / 2, MemoryEstimate.heapBytes(settings, words))));
      checks.add(
          memory(
              system.getTotalMemorySize(),
              system.getFreeMemorySize(),
              MemoryEstimate.bytes(settings, words, tokens)));
    }
    checks.add(disk("run folder", settings.run().directory(), GIB));
    return checks;
  }

  private static Check strategy(SearchConfig settings) {
    try {
      OwnStrategy.require(settings);
      return Check.ok("strategy", settings.run().strategyClass());
    } catch (SearchFailedException e) {
      return Check.bad("strategy", String.valueOf(e.getMessage()));
    }
  }

  private static Check program(SearchConfig settings, String name) {
    try {
      SearchProgram.require(settings);
      return Check.ok("program", name);
    } catch (SearchFailedException e) {
      return Check.bad("program", String.valueOf(e.getMessage()));
    }
  }

  /**
   * Checks that TensorFlow loads and that the requested devices exist. On first use, TensorFlow
   * unpacks its native library.
   */
  static List<Check> tensorFlow(SearchConfig config) {
    List<Device> wanted = config.tensorFlowDevices();
    Precision precision = config.precision().ofSessions();
    try {
      Path cache = NativeCache.require();
      List<Check> checks = new ArrayList<>();
      checks.add(disk("native cache", cache, Gpus.isCudaBuild() ? 2 * GIB : GIB));
      checks.add(Check.ok("tensorflow", Gpus.loadTensorFlow()));
      checks.add(devices(Gpus.andCpu(), wanted));
      if (Gpus.isCudaBuild() && wanted.stream().noneMatch(Device::isGpu)) {
        checks.add(GpuChecks.untested());
      }
      if (!wanted.isEmpty()) {
        checks.add(precision(precision, wanted, MatrixUnits::existOn));
      }
      wanted.stream()
          .filter(device -> device.isGpu() || precision == Precision.BFLOAT16)
          .distinct()
          .forEach(
              device ->
                  checks.addAll(
                      GpuChecks.of(device, config.gpuMath(), config.compile(), precision)));
      return List.copyOf(checks);
    } catch (NativeCache.UnusableCacheException e) {
      return List.of(Check.bad("native cache", String.valueOf(e.getMessage())));
    } catch (LinkageError | RuntimeException e) {
      return List.of(Check.bad("tensorflow", "cannot be loaded: " + FailureText.of(e)));
    }
  }

  static Check precision(
      Precision precision, List<Device> wanted, Predicate<Device> hasMatrixUnits) {
    Optional<Device> lacking = wanted.stream().filter(hasMatrixUnits.negate()).findFirst();
    String detail =
        "%s; %s matrix units for bfloat16"
            .formatted(
                Labelled.labelOf(precision),
                lacking.map(device -> device + " has no").orElse("every device has"));
    return precision == Precision.BFLOAT16 && lacking.isPresent()
        ? Check.warning("precision", detail + ", so float32 is faster")
        : Check.ok("precision", detail);
  }

  static Check unknownWords(UnknownWords words) {
    return words
        .warning()
        .map(warning -> Check.warning("unknown words", warning))
        .orElse(Check.ok("unknown words", words.text() + " of train / valid / test"));
  }

  static Check heap(long max, long wanted) {
    String detail = size(max) + " at most";
    return max < wanted
        ? Check.warning(
            "heap",
            "%s, but this search needs about %s; set NAS_JAVA_OPTS=-Xmx%dg to raise it"
                .formatted(detail, size(wanted), wanted / GIB + 2))
        : Check.ok("heap", detail);
  }

  static Check cores(int cores, int workers) {
    String detail = cores + (cores == 1 ? " core" : " cores");
    return workers > cores
        ? Check.warning(
            "cores",
            detail + " for %d workers; expected at most one worker a core".formatted(workers))
        : Check.ok("cores", detail);
  }

  /**
   * @param wanted the memory that the search is estimated to need
   */
  static Check memory(long total, long free, long wanted) {
    String detail =
        "%s, %s free; this search needs about %s".formatted(size(total), size(free), size(wanted));
    return wanted > total / 10 * 9
        ? Check.warning("memory", detail + ", which is more than 90 % of this machine's memory")
        : Check.ok("memory", detail);
  }

  static Check devices(List<Device> found, List<Device> wanted) {
    List<Device> missing = wanted.stream().filter(device -> !found.contains(device)).toList();
    return missing.isEmpty()
        ? Check.ok("devices", text(found))
        : Check.bad(
            "devices",
            "%s; workers.devices also names %s, which this machine or this build of TensorFlow lacks"
                .formatted(text(found), text(missing)));
  }

  /**
   * Checks that a folder is writable and has enough free space. If the folder does not exist yet,
   * checks its nearest existing ancestor.
   */
  static Check disk(String name, Path folder, long wanted) {
    Path existing = folder.toAbsolutePath().normalize();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    try {
      // Files.isWritable is true for /proc, where nothing can be created
      Files.delete(Files.createTempFile(existing, ".nas-doctor", null));
    } catch (IOException e) {
      return Check.bad(name, folder + " cannot be written: " + FailureText.of(e));
    }
    OptionalLong free = FreeSpace.of(existing);
    if (free.isEmpty()) {
      return Check.ok(name, folder + ", whose disk reports no size");
    }
    String detail = folder + ", " + size(free.getAsLong()) + " free";
    return free.getAsLong() < wanted
        ? Check.warning(name, detail + "; " + size(wanted) + " are recommended")
        : Check.ok(name, detail);
  }

  private static String text(List<Device> devices) {
    return String.join(", ", devices.stream().map(Device::text).toList());
  }

  private static String size(long bytes) {
    return String.format(Locale.ROOT, "%.1f GiB", (double) bytes / GIB);
  }
}
