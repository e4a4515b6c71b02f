package org.actornas.programs.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.UnfitEngineException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The model inside a user's program. This class sends the requests, and checks the answers. */
final class ProgramModel {

  /**
   * One step of training. The choices are JSON.
   *
   * @param progress the share that is done of a model's own training, with which the rate falls to
   *     0; NaN if the rate stays
   * @param average the share by which the average of the weights then moves towards them
   */
  record Step(long number, double rate, double progress, double average, String choices) {}

  /** The training that weights have had alone. docs/protocol.md explains its keys. */
  record OwnTraining(
      long minibatches,
      double rate,
      boolean wantsHints,
      boolean isAveraged,
      boolean memorizes,
      int soapSize,
      List<Report.NamedNumber> costs) {
    void addTo(ObjectNode request) {
      ObjectNode known = request.putObject("costs");
      costs.forEach(one -> known.put(one.name(), one.value()));
      request
          .put("trained", minibatches)
          .put("rate", rate)
          .put("hints", wantsHints)
          .put("averaged", isAveraged)
          .put("memorizes", memorizes)
          .put("soap_size", soapSize);
    }
  }

  /**
   * The first steps of a request.
   *
   * @param mean their mean loss
   * @param dropped how many of them the program has skipped
   * @param rate the learning rate of the last one; NaN if it is unknown
   */
  record Losses(int steps, double mean, int dropped, double rate) {
    static final Losses NONE = new Losses(0, Double.NaN, 0, Double.NaN);

    /** The mean loss of the steps after some earlier ones. */
    double meanAfter(Losses earlier) {
      int before = earlier.steps - earlier.dropped;
      int all = steps - dropped;
      return before == 0 ? mean : (all * mean - before * earlier.mean) / (all - before);
    }
  }

  /**
   * The answer to an evaluation.
   *
   * @param batches the main objective on each batch; empty if the program does not give it
   */
  record Measured(Report report, List<Double> batches) {}

  /** The blocks that a program may keep until the worker asks for them. */
  enum Changes implements Labelled {
    WEIGHTS,
    /** All but those of the optimizer. */
    MODEL,
    ALL
  }

  /** The program has sent weights that are not finite. */
  static final class DivergedException extends ExplainedFailureException {
    DivergedException(ExplainedFailureException failure) {
      super(String.valueOf(failure.getMessage()));
    }
  }

  private static final int MOST_DOUBTS = 12;
  private static final ValidationSteps UNKNOWN_DATA = new ValidationSteps(20, 100);

  private final SupernetChannel program;
  private final SupernetProblem.Training training;

  /**
   * The last array that went to or came from the program, for each block since its reset. Weak,
   * because an outdated array may have gigabytes.
   */
  private final Map<BlockName, WeakReference<float[]>> held = new HashMap<>();

  private final Set<String> doubts = new LinkedHashSet<>();
  private ValidationSteps validations = UNKNOWN_DATA;

  /** Whether the program may have changed blocks without sending them. */
  private boolean keepsChanges;

  private @Nullable ModelDescription description;
  private Optional<ModelDescription> expected = Optional.empty();

  /** The choices of the separate model that the next requests are about; empty for the supernet. */
  private Optional<String> chosen = Optional.empty();

  private boolean isOtherModel;

  ProgramModel(SupernetChannel program, SupernetProblem.Training training) {
    this.program = program;
    this.training = training;
  }

  /** Sets the description that the program must give. */
  void expect(ModelDescription ofSearch) {
    expected = Optional.of(ofSearch);
  }

  ValidationSteps validations() {
    return validations;
  }

  ModelDescription description() {
    return Objects.requireNonNull(description, "the program was not started");
  }

  /**
   * Gives the model these blocks, and untrained values for all others. Starts the program if
   * necessary, and sends only what it lacks.
   *
   * @throws UnfitEngineException if the program has another model than the search
   */
  void hold(Map<BlockName, float[]> blocks) {
    if (program.start()
        || isOtherModel
        || keepsChanges
        || !blocks.keySet().containsAll(held.keySet())) {
      describe(reset(false));
    }
    requireExpected();
    replace(blocks);
  }

  /** Makes the next requests concern a model of its own for these choices. */
  void choose(String choices) {
    isOtherModel |= !chosen.equals(Optional.of(choices));
    chosen = Optional.of(choices);
  }

  /** Makes the next requests concern the supernet. */
  void chooseSupernet() {
    isOtherModel |= chosen.isPresent();
    chosen = Optional.empty();
  }

  /**
   * Lets the program build an untrained model for a trial. Returns the report if it rejects the
   * choices.
   */
  Optional<Report> beginTrial(String choices) {
    choose(choices);
    program.start();
    JsonNode answer = reset(true);
    if (answer.hasNonNull("impossible")) {
      return Optional.of(impossible(answer));
    }
    describe(answer);
    requireExpected();
    return Optional.empty();
  }

  private JsonNode reset(boolean isTrial) {
    held.clear();
    keepsChanges = false;
    isOtherModel = true;
    ObjectNode request = SupernetChannel.message("reset").put("seed", training.seed());
    if (!training.settings().isEmpty()) {
      request.put("settings", training.settings());
    }
    if (training.rules().extracts()) {
      request.put("extract", true);
    }
    chosen.ifPresent(choices -> with(request, choices).put("trial", isTrial));
    return ask(request);
  }

  private void describe(JsonNode answer) {
    description = valid(() -> ModelDescription.of(answer));
    isOtherModel = false;
    validations =
        new ValidationSteps(
            answer.path("validation_cost").asDouble(UNKNOWN_DATA.cost()),
            answer.path("pass").asDouble(UNKNOWN_DATA.pass()));
  }

  /** Separate models have only their facts in common. */
  private void requireExpected() {
    Optional<String> difference =
        expected
            .map(
                one ->
                    chosen.isEmpty()
                        ? one
                        : new ModelDescription(description().weights(), one.facts()))
            .flatMap(description()::differenceFrom);
    if (difference.isPresent()) {
      throw new UnfitEngineException(
          "the program differs from the one that began the search: %s. Use the same code and data, or start a new search"
              .formatted(difference.get()));
    }
  }

  /** Replaces some blocks of a training that is under way. */
  void replace(Map<BlockName, float[]> blocks) {
    blocks.forEach(this::send);
  }

  private void send(BlockName name, float[] block) {
    WeakReference<float[]> before = held.put(name, new WeakReference<>(block));
    if (before == null || !before.refersTo(block)) {
      boolean isState = description().isState(name);
      program.send(
          SupernetChannel.message("block")
              .put("name", name.text())
              .put("bytes", BlockBytes.size(block, isState)));
      BlockBytes.write(block, isState, program::write);
    }
  }

  /** Returns all blocks. */
  Map<BlockName, float[]> dump() {
    Map<BlockName, float[]> blocks = new TreeMap<>();
    ask(SupernetChannel.message("dump"), blocks::put, progress -> {});
    for (String name : description().weights().keySet()) {
      if (!blocks.containsKey(new BlockName(name))) {
        throw program.failure(
            "The program described block %s, but did not send it".formatted(name));
      }
    }
    return blocks;
  }

  /**
   * Trains the model.
   *
   * @param stops receives the steps so far, if the program reports them, and returns whether it
   *     should leave the rest
   * @param changed receives each block that has changed, in a new array, unless the program keeps
   *     it for {@link #fetch}
   */
  Losses train(
      List<Step> steps,
      Optional<OwnTraining> own,
      Predicate<Losses> stops,
      BiConsumer<BlockName, float[]> changed) {
    ObjectNode request = SupernetChannel.message("train").put("keep", true);
    own.ifPresent(one -> one.addTo(request));
    ArrayNode list = request.putArray("steps");
    for (Step step : steps) {
      ObjectNode one = list.addObject().put("step", step.number()).put("rate", step.rate());
      if (step.average() > 0) {
        one.put("average", step.average());
      }
      if (!Double.isNaN(step.progress())) {
        one.put("rate", step.rate() * (1 - step.progress()));
        one.put("progress", step.progress()).put("peak", step.rate());
      }
      with(one, step.choices());
    }
    AtomicBoolean isStopped = new AtomicBoolean();
    JsonNode done =
        ask(
            request,
            changed,
            progress -> {
              int taken = progress.path("steps").asInt();
              if (progress.has("loss")
                  && taken > 0
                  && taken < steps.size()
                  && stops.test(losses(progress, taken))
                  && !isStopped.getAndSet(true)) {
                program.send(SupernetChannel.message("stop"));
              }
            });
    keepsChanges |= done.path("kept").asBoolean();
    int taken = isStopped.get() ? done.path("steps").asInt(steps.size()) : steps.size();
    if (taken < 1 || taken > steps.size()) {
      throw unexpected(done, "1 to %d steps".formatted(steps.size()));
    }
    return losses(done, taken);
  }

  private Losses losses(JsonNode message, int steps) {
    int dropped = message.path("dropped").asInt();
    if (!message.has("loss") || dropped < 0 || dropped > steps) {
      throw unexpected(message, "a loss, and at most %d dropped steps".formatted(steps));
    }
    return new Losses(
        steps,
        message.path("loss").asDouble(Double.NaN),
        dropped,
        message.path("learning_rate").asDouble(Double.NaN));
  }

  /** Receives the changed blocks that the program has kept. */
  void fetch(Changes wanted, BiConsumer<BlockName, float[]> changed) {
    if (keepsChanges) {
      ask(SupernetChannel.message("changes").put("of", wanted.label()), changed, progress -> {});
      keepsChanges = wanted != Changes.ALL;
    }
  }

  /**
   * Measures an architecture.
   *
   * @param batch empty for all validation data
   * @param folder gets the model as it is measured
   */
  Measured evaluate(
      String choices,
      Optional<Long> batch,
      Optional<OwnTraining> own,
      Optional<Path> folder,
      Function<Map<String, Double>, Report> report) {
    ObjectNode request = request("evaluate", choices, own).put("batch", batch.orElse(null));
    folder.ifPresent(one -> request.put("folder", one.toString()));
    JsonNode done = ask(request);
    return new Measured(
        done.hasNonNull("impossible") ? impossible(done) : report.apply(numbers(done, "numbers")),
        done.path("batches").valueStream().map(one -> one.asDouble(Double.NaN)).toList());
  }

  /** Its costs, if it has any, teach the strategy where the bounds are. */
  private Report impossible(JsonNode done) {
    return Report.failed(printable(done.get("impossible")))
        .withNumbers(Report.NamedNumber.all(numbers(done, "numbers")))
        .asInvalid();
  }

  private static String printable(JsonNode text) {
    return "%.800s".formatted(text.asText().replaceAll("\\p{Cc}+", " "));
  }

  /**
   * Lets the program write its model, and returns all numbers about it.
   *
   * @param validated the numbers before the export. Those of the saved model replace them
   */
  Map<String, Double> export(
      String choices, Optional<OwnTraining> own, Path folder, Map<String, Double> validated) {
    JsonNode done = ask(request("export", choices, own).put("folder", folder.toString()));
    if (!Files.isRegularFile(folder.resolve("weights.safetensors"))) {
      throw program.failure("The program wrote no weights.safetensors into " + folder);
    }
    Map<String, Double> numbers = new LinkedHashMap<>(validated);
    numbers.putAll(numbers(done, "saved"));
    numbers(done, "numbers").forEach(numbers::putIfAbsent);
    return numbers;
  }

  /** Adds the program's doubts and the version of its code to a report. */
  Report signed(Report report) {
    Report signed = program.signed(report);
    Remarks remarks = Remarks.of(List.copyOf(doubts), Map.of(), Map.of(), Map.of());
    return doubts.isEmpty() ? signed : signed.with(Course.untimed(signed.code()).with(remarks));
  }

  private static ObjectNode request(String type, String choices, Optional<OwnTraining> own) {
    ObjectNode request = with(SupernetChannel.message(type), choices);
    own.ifPresent(one -> one.addTo(request));
    return request;
  }

  private static ObjectNode with(ObjectNode message, String choices) {
    return message.putRawValue("choices", new RawValue(choices.replace('\n', ' ')));
  }

  private Map<String, Double> numbers(JsonNode done, String key) {
    Map<String, Double> numbers = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> number : done.path(key).properties()) {
      if (!(number.getValue().isNumber() || number.getValue().isNull())
          || !number.getKey().matches("\\P{Cc}{1,100}")) {
        throw unexpected(done, "numbers whose names have 1 to 100 printable characters");
      }
      numbers.put(number.getKey(), number.getValue().asDouble(Double.NaN));
    }
    return numbers;
  }

  private JsonNode ask(ObjectNode request) {
    program.send(request);
    return requireDone(program.receive());
  }

  private JsonNode ask(
      ObjectNode request, BiConsumer<BlockName, float[]> blocks, Consumer<JsonNode> progress) {
    program.send(request);
    Set<BlockName> received = new HashSet<>();
    while (true) {
      JsonNode message = program.receive(progress);
      if (!message.path("type").asText().equals("block")) {
        return requireDone(message);
      }
      BlockName name = valid(() -> ModelDescription.name(message.path("name").asText()));
      long bytes = message.path("bytes").asLong(-1);
      if (bytes < 0 || bytes >= BlockBytes.MOST || !received.add(name)) {
        throw unexpected(message, "each block once, with less than 8 GB");
      }
      float[] block =
          description().isState(name)
              ? BlockBytes.read(bytes, true, program::read)
              : weights(name, bytes);
      held.put(name, new WeakReference<>(block));
      blocks.accept(name, block);
    }
  }

  private float[] weights(BlockName name, long bytes) {
    if (bytes != description().bytesOf(name)) {
      throw program.failure(
          "The program sent %d bytes for block %s, whose shape %s has %d. Weights must keep their shapes"
              .formatted(bytes, name, description().shapeOf(name), description().bytesOf(name)));
    }
    float[] block = BlockBytes.read(bytes, false, program::read);
    for (float value : block) {
      if (!Float.isFinite(value)) {
        throw new DivergedException(
            program.failure(
                "The program sent the weight %s in block %s, so nothing of this task was stored. If training diverges, lower the program's learning rate"
                    .formatted(value, name)));
      }
    }
    return block;
  }

  private JsonNode requireDone(JsonNode message) {
    if (!message.path("type").asText().equals("done")) {
      throw unexpected(message, "the type done");
    }
    for (JsonNode doubt : message.path("doubts")) {
      String text = printable(doubt);
      if (doubts.size() < MOST_DOUBTS && !text.isBlank() && doubts.add(text)) {
        LogEvent.SETTING_DOUBTFUL.log(
            LoggerFactory.getLogger(ProgramModel.class), "evaluation.command", text);
      }
    }
    return message;
  }

  private <T> T valid(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      throw program.failure("The program cannot be used: %.600s".formatted(e.getMessage()));
    }
  }

  private ExplainedFailureException unexpected(JsonNode message, String right) {
    return program.failure("The program sent %.200s: expected %s".formatted(message, right));
  }
}
