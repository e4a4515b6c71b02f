package org.actornas.programs.supernet;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.LongStream;
import java.util.zip.ZipException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.slf4j.LoggerFactory;

/** Trains one architecture from scratch, at a rate that falls linearly to 0. */
final class SoloTraining {

  private static final String BLOCKS = "blocks.bin";
  private static final int STEPS_PER_REQUEST = 1000;

  /** The content of {@code best/result.json}. */
  record Result(long minibatches, Map<String, Double> numbers) {}

  private final ProgramModel model;
  private final SupernetEngine.Settings settings;
  private final String choices;
  private final long total;

  /** The blocks that differ from the untrained model's. */
  private final Map<BlockName, float[]> blocks = new TreeMap<>();

  SoloTraining(
      ProgramModel model, SupernetEngine.Settings settings, Architecture architecture, long total) {
    this.model = model;
    this.settings = settings;
    this.choices = settings.json().apply(architecture);
    this.total = total;
  }

  /** Trains from the first step to the last, and saves nothing. */
  Report whole() {
    return train(0, total, 1);
  }

  /**
   * Does a lease of the finals.
   *
   * @param folder a folder for this work alone, which is deleted afterwards
   */
  Report leg(Work.TrainFinalist work, Path folder) {
    try {
      Files.createDirectories(folder);
      try {
        long from = work.from() > 0 && load(work, folder.resolve("before")) ? work.from() : 0;
        Report report = train(from, work.until(), work.rateFactor());
        return report.hasFailed() ? report : save(work, report, folder.resolve("after"));
      } finally {
        Disk.deleteAll(folder);
      }
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException("the training was interrupted");
      }
      throw new UncheckedIOException("the state of a finalist can't be moved: " + e, e);
    }
  }

  private Report train(long from, long until, double rate) {
    model.hold(blocks);
    long dropped = 0;
    try {
      for (long first = from; first < until; first += STEPS_PER_REQUEST) {
        List<ProgramModel.Step> steps =
            LongStream.range(first, Math.min(until, first + STEPS_PER_REQUEST))
                .mapToObj(
                    step ->
                        new ProgramModel.Step(step, rate * (1 - (double) step / total), choices))
                .toList();
        dropped += model.train(steps, blocks::put).dropped();
      }
    } catch (ProgramModel.DivergedException e) {
      return Report.failed(String.valueOf(e.getMessage()));
    }
    return 10 * dropped > until - from
        ? Report.failed("The program skipped %d of %d steps".formatted(dropped, until - from))
        : settings.report(model.evaluate(choices, Optional.empty()));
  }

  /** Returns false if the state is lost or damaged, so that the training is repeated. */
  private boolean load(Work.TrainFinalist work, Path folder) throws IOException {
    String state = Work.TrainFinalist.state(work.name(), work.from());
    try {
      settings.shelf().load(state, folder, settings.progress());
      blocks.putAll(BlockFile.read(folder.resolve(BLOCKS), settings.progress()));
      return true;
    } catch (ZipException | EOFException | NoSuchFileException e) {
      LogEvent.CHECKPOINT_DAMAGED.log(
          LoggerFactory.getLogger(SoloTraining.class), state + ": it is missing or incomplete");
      return false;
    }
  }

  private Report save(Work.TrainFinalist work, Report validated, Path folder) throws IOException {
    Report report = validated;
    if (work.until() == total) {
      report = export(validated, folder);
    } else {
      BlockFile.write(Files.createDirectories(folder).resolve(BLOCKS), blocks, settings.progress());
    }
    settings
        .shelf()
        .save(Work.TrainFinalist.state(work.name(), work.until()), folder, settings.progress());
    return report;
  }

  private Report export(Report validated, Path folder) throws IOException {
    Map<String, Double> numbers = validated.numbersByName();
    Objective main = settings.objectives().main();
    numbers.put(main.name(), main.of(validated));
    model
        .export(choices, Files.createDirectories(RunFile.BEST.in(folder)))
        .forEach(numbers::putIfAbsent);
    numbers.values().removeIf(value -> !Double.isFinite(value));
    Files.writeString(
        RunFile.TRAINING_RESULT.in(folder),
        new JsonMapper()
                .writerWithDefaultPrettyPrinter()
                .writeValueAsString(new Result(total, numbers))
            + "\n");
    return settings.report(numbers);
  }
}
