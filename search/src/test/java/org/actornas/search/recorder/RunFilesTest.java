package org.actornas.search.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.actornas.checkpoint.Extent;
import org.actornas.checkpoint.FileChanges;
import org.actornas.controller.Cells;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.EpochSummary;
import org.actornas.strategies.CellSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.proto.Event;
import org.tensorflow.proto.Summary;

class RunFilesTest {
  @TempDir Path folder;

  @Test
  void a_controller_step_is_a_point_of_the_curves() throws IOException {
    try (RunFiles files = open(Map.of())) {
      files.history(List.of(controller(4, 50), controller(4, 60)));
    }

    Event step = events().get(1);
    assertThat(step.getStep()).isEqualTo(4);
    assertThat(scalars(step))
        .isEqualTo(
            Map.of(
                "controller/perplexity", 55f,
                "controller/reward", 0.5f,
                "controller/entropy", 3.25f));
  }

  @Test
  void an_epoch_is_a_point_of_the_curves_and_a_distribution_of_perplexities() throws IOException {
    try (RunFiles files = open(Map.of())) {
      files.history(List.of(controller(0, 50)));
      epoch(files, RecorderLines.epoch(1, 50, OptionalDouble.of(20)));
      files.history(List.of(controller(1, 70), controller(1, 90)));
      epoch(files, RecorderLines.epoch(2, 80, OptionalDouble.empty()));
    }

    List<Event> epochs =
        events().stream()
            .filter(event -> !scalars(event).containsKey("controller/reward"))
            .toList();
    // five events per epoch: scalars, perplexities, entropies, best cell as text and as image
    assertThat(epochs).hasSize(1 + 2 * 5);
    assertThat(scalars(epochs.get(1)))
        .containsEntry("epoch/mean_perplexity", 50f)
        .containsEntry("epoch/learning_rate", 20f)
        .containsEntry("epoch/buffer_size", 100f)
        .containsEntry("epoch/reconstruction_loss", 20f);
    assertThat(scalars(epochs.get(6)))
        .containsEntry("epoch/mean_perplexity", 80f)
        .doesNotContainKey("epoch/reconstruction_loss");
    Summary.Value second = epochs.get(7).getSummary().getValue(0);
    assertThat(epochs.get(7).getStep()).isEqualTo(2);
    assertThat(second.getTag()).isEqualTo("epoch/perplexities");
    assertThat(second.getHisto().getMin()).isEqualTo(70);
    assertThat(second.getHisto().getNum()).isEqualTo(2);
    Summary.Value picture = epochs.get(10).getSummary().getValue(0);
    assertThat(picture.getTag()).isEqualTo("epoch/best_cell_picture");
    assertThat(picture.getImage().getWidth()).isEqualTo(Cells.cell(1).size());
  }

  @Test
  void an_infinite_cell_is_left_out_of_the_mean_of_its_step() throws IOException {
    try (RunFiles files = open(Map.of())) {
      files.history(List.of(controller(4, 50), controller(4, Double.POSITIVE_INFINITY)));
    }

    assertThat(scalars(events().get(1))).containsEntry("controller/perplexity", 50f);
  }

  @Test
  void the_candidates_are_one_distribution() throws IOException {
    try (RunFiles files = open(Map.of())) {
      files.history(List.of(RecorderLines.evaluated(Phase.DERIVATION, 0, 40)));
      files.history(List.of(RecorderLines.evaluated(Phase.DERIVATION, 1, 44)));
      files.force();
      assertThat(events()).hasSize(1);
    }

    assertThat(events()).hasSize(2);
    Summary.Value candidates = events().get(1).getSummary().getValue(0);
    assertThat(candidates.getTag()).isEqualTo("derivation/perplexities");
    assertThat(candidates.getHisto().getSum()).isEqualTo(84);
  }

  @Test
  void candidates_of_an_earlier_end_are_left_out_after_a_crash() throws IOException {
    Map<String, Extent> kept;
    try (RunFiles files = open(Map.of())) {
      epoch(files, RecorderLines.epoch(1, 50, OptionalDouble.empty()));
      files.history(List.of(candidate(1, 0, 40)));
      epoch(files, RecorderLines.epoch(2, 50, OptionalDouble.empty()));
      files.history(List.of(candidate(2, 1, 30)));
      kept = files.force();
    }

    open(kept).close();

    try (Stream<Path> files = Files.list(folder.resolve("tensorboard"))) {
      List<Event> after = EventRecords.read(files.sorted().skip(1).findFirst().orElseThrow());
      Summary.Value candidates = after.get(after.size() - 1).getSummary().getValue(0);
      assertThat(candidates.getTag()).isEqualTo("derivation/perplexities");
      assertThat(candidates.getHisto().getSum()).isEqualTo(30);
    }
  }

  private static Trial candidate(int epoch, long step, double perplexity) {
    return new Trial(
        new Trial.Position(Phase.DERIVATION, epoch, step),
        Cells.cell(step),
        Objective.PERPLEXITY.report(perplexity, 0),
        new Trial.Origin(3.25, "worker-1", 7, 21));
  }

  @Test
  void a_mean_over_nothing_is_no_point_of_a_curve() throws IOException {
    try (RunFiles files = open(Map.of())) {
      files.history(List.of(controller(0, Double.NaN), controller(1, Double.POSITIVE_INFINITY)));
      epoch(files, RecorderLines.epoch(1, Double.NaN, OptionalDouble.of(Double.NaN)));
    }

    // no histogram is written, because no value is finite
    assertThat(events()).hasSize(6);
    assertThat(scalars(events().get(2)))
        .doesNotContainKeys("epoch/mean_perplexity", "epoch/reconstruction_loss")
        .containsEntry("epoch/mean_reward", 0.5f);
  }

  @Test
  void new_lines_can_be_read_at_once() throws IOException {
    try (RunFiles files = open(Map.of())) {
      files.history(List.of(controller(0, 50)));
      assertThat(Files.readAllLines(folder.resolve("history.jsonl"))).hasSize(1);

      epoch(files, RecorderLines.epoch(1, 55, OptionalDouble.empty()));
      assertThat(Files.readAllLines(folder.resolve("epochs.csv"))).hasSize(2);
      assertThat(events()).hasSize(7);
    }
  }

  @Test
  void reopened_files_have_only_what_the_checkpoint_covers() throws IOException {
    Map<String, Extent> kept;
    try (RunFiles files = open(Map.of())) {
      epoch(files, RecorderLines.epoch(1, 50, OptionalDouble.empty()));
      files.history(List.of(controller(0, 50)));
      kept = files.force();
      files.history(List.of(controller(1, 60)));
      epoch(files, RecorderLines.epoch(2, 60, OptionalDouble.empty()));
    }
    Files.writeString(folder.resolve("history.jsonl"), "{\"torn", StandardOpenOption.APPEND);
    List<Event> before = events();

    try (RunFiles files = open(kept)) {
      files.history(List.of(controller(1, 70)));
      epoch(files, RecorderLines.epoch(2, 60, OptionalDouble.empty()));
    }

    assertThat(Files.readAllLines(folder.resolve("history.jsonl")))
        .satisfiesExactly(
            line -> assertThat(line).contains("\"perplexity\":50.0"),
            line -> assertThat(line).contains("\"perplexity\":70.0"));
    assertThat(Files.readAllLines(folder.resolve("epochs.csv"))).hasSize(3);
    assertThat(events()).isEqualTo(before.subList(0, 3));
    try (Stream<Path> files = Files.list(folder.resolve("tensorboard"))) {
      List<Event> after = EventRecords.read(files.sorted().skip(1).findFirst().orElseThrow());
      // the histogram includes cells that were evaluated before the search resumed
      assertThat(after.get(4).getSummary().getValue(0).getHisto().getNum()).isEqualTo(2);
    }
  }

  private static void epoch(RunFiles files, EpochSummary epoch) {
    files.epoch(epoch, Duration.ofSeconds(1));
  }

  private RunFiles open(Map<String, Extent> kept) throws IOException {
    return RunFiles.open(
        folder,
        CellSpace.of(3),
        Objectives.PERPLEXITY,
        "host",
        clock(),
        FileChanges.unfenced(),
        Map.of(),
        RunFilesTest::draw,
        kept);
  }

  private static Optional<BufferedImage> draw(Architecture cell) {
    return Optional.of(new BufferedImage(cell.size(), 1, BufferedImage.TYPE_INT_RGB));
  }

  private static InstantSource clock() {
    return InstantSource.fixed(RecorderLines.TIME);
  }

  private List<Event> events() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("tensorboard"))) {
      return EventRecords.read(files.sorted().findFirst().orElseThrow()).stream()
          .filter(event -> !isSettings(event))
          .toList();
    }
  }

  private static boolean isSettings(Event event) {
    return event.getSummary().getValueList().stream()
        .anyMatch(value -> value.getTag().startsWith("_hparams_"));
  }

  private static Map<String, Float> scalars(Event event) {
    Map<String, Float> scalars = new HashMap<>();
    event.getSummary().getValueList().stream()
        .filter(Summary.Value::hasSimpleValue)
        .forEach(value -> scalars.put(value.getTag(), value.getSimpleValue()));
    return scalars;
  }

  private static Trial controller(long step, double perplexity) {
    return RecorderLines.evaluated(Phase.CONTROLLER, step, perplexity);
  }
}
