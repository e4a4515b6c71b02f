package org.actornas.programs.supernet;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Trainee;

/** Trains one architecture from scratch, at a rate that falls linearly to 0. */
final class SupernetTrainee implements Trainee {

  private static final String BLOCKS = "blocks.bin";
  private static final int STEPS_PER_REQUEST = 1000;

  private final ProgramModel model;
  private final SupernetEngine.Settings settings;
  private final String choices;
  private final Work.TrainFromScratch work;

  /** The blocks that differ from the untrained model's. */
  private final Map<BlockName, float[]> blocks = new TreeMap<>();

  /** The steps that the loaded blocks have had. */
  private long from;

  SupernetTrainee(
      ProgramModel model, SupernetEngine.Settings settings, Work.TrainFromScratch work) {
    this.model = model;
    this.settings = settings;
    this.choices = settings.json().apply(work.architectures().get(0));
    this.work = work;
  }

  @Override
  public void load(Path state) throws IOException {
    blocks.putAll(BlockFile.read(state.resolve(BLOCKS), settings.progress()));
    from = work.from();
  }

  @Override
  public Report train() {
    model.hold(blocks);
    long until = work.until();
    long dropped = 0;
    try {
      for (long first = from; first < until; first += STEPS_PER_REQUEST) {
        List<ProgramModel.Step> steps =
            LongStream.range(first, Math.min(until, first + STEPS_PER_REQUEST))
                .mapToObj(
                    step ->
                        new ProgramModel.Step(
                            step, work.rateFactor() * work.cooling(step), choices))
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

  @Override
  public void save(Path state) throws IOException {
    BlockFile.write(state.resolve(BLOCKS), blocks, settings.progress());
  }

  @Override
  public Report export(Report validated, Path folder) throws IOException {
    Map<String, Double> numbers = SupernetResult.numbers(validated, settings.objectives().main());
    model
        .export(choices, Files.createDirectories(RunFile.BEST.in(folder)))
        .forEach(numbers::putIfAbsent);
    numbers.values().removeIf(value -> !Double.isFinite(value));
    Files.writeString(
        RunFile.TRAINING_RESULT.in(folder),
        new JsonMapper()
                .writerWithDefaultPrettyPrinter()
                .writeValueAsString(new SupernetResult(work.total(), numbers))
            + "\n");
    return settings.report(numbers);
  }
}
