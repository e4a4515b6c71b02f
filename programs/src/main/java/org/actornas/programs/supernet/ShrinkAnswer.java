package org.actornas.programs.supernet;

import static org.actornas.programs.supernet.ModelTable.FLOPS;
import static org.actornas.programs.supernet.ModelTable.PARAMETERS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.runs.SmallerModelFiles;
import org.actornas.runs.SmallerModelFiles.Latency;
import org.actornas.runs.SmallerModelFiles.Model;
import org.actornas.runs.SmallerModelFiles.Quality;
import org.actornas.runs.SmallerModelFiles.Table;
import org.actornas.runs.results.RunAnswer;
import org.actornas.runs.results.RunAnswer.Change;

/** The size, the speed and the score of a model of {@code actornas.shrink}, before and after. */
final class ShrinkAnswer {
  private static final String TESTED = "test_";
  private static final List<String> CLOSENESS =
      List.of("agreement", "similarity", "distance", "neighbours", "order");

  private ShrinkAnswer() {}

  /** Describes the model that the call has chosen, or else that of the largest bound. */
  static Optional<RunAnswer> read(Path run) throws IOException {
    List<Model> models = SmallerModelFiles.read(run);
    return ShrinkTables.measuredFirst(models).stream()
        .findFirst()
        // With a goal of quality, only the caller knows which of the sizes it has returned.
        .filter(
            model ->
                model.quality().isPresent()
                    || models.size() == 1
                    || model.layers().atLeast().isEmpty())
        .map(model -> of(model, models));
  }

  private static RunAnswer of(Model model, List<Model> all) {
    Map<String, Double> original = new LinkedHashMap<>(model.layers().original().numbers());
    model.quality().map(Quality::original).ifPresent(original::putAll);
    List<Change> changes = new ArrayList<>();
    cost(PARAMETERS, original, PARAMETERS, model.layers().parameters()).ifPresent(changes::add);
    cost("FLOPs", original, FLOPS, model.layers().flops()).ifPresent(changes::add);
    model.latency().map(ShrinkAnswer::speed).ifPresent(changes::add);
    Map<String, Double> numbers = model.numbers();
    List<String> known =
        Stream.concat(model.layers().atLeast().keySet().stream(), numbers.keySet().stream())
            .filter(name -> numbers.containsKey(name) && original.containsKey(name))
            .toList();
    Stream.concat(
            ownScore(known, numbers).stream(), CLOSENESS.stream().filter(known::contains).limit(1))
        .map(
            name ->
                new Change(
                    name.replace('_', ' '),
                    ModelTable.number(original.get(name)),
                    ModelTable.number(numbers.get(name)),
                    interval(model, name)))
        .forEach(changes::add);
    String name = model.layers().original().name();
    List<String> sentences =
        new ArrayList<>(
            model
                .quality()
                .map(ShrinkAnswer::sentences)
                .orElse(List.of("The numbers are those of the rows that have chosen the model.")));
    if (all.size() > 1) {
      sentences.add(
          "Of the run's models, this is the one %s, in %s/."
              .formatted(ShrinkTables.title(model), model.entrant().folder()));
    }
    return new RunAnswer(
        "A smaller " + (name.isEmpty() ? "model" : name),
        model.entrant().folder(),
        ShrinkTables.faults(all).strip(),
        changes,
        sentences);
  }

  /**
   * A score on the test data outranks one on other rows, and any score outranks the user's loss.
   */
  private static Optional<String> ownScore(List<String> names, Map<String, Double> numbers) {
    boolean hasLoss = !numbers.getOrDefault("loss", 0.0).equals(numbers.get("distance"));
    List<String> scores =
        names.stream()
            .filter(name -> !CLOSENESS.contains(plain(name)) && !plain(name).equals("loss"))
            .filter(name -> !name.matches("(flops|parameters|latency).*|bound"))
            .toList();
    return Stream.of(
            scores.stream().filter(name -> name.startsWith(TESTED)),
            scores.stream(),
            Stream.of(TESTED + "loss", "loss").filter(name -> hasLoss && names.contains(name)))
        .flatMap(some -> some)
        .findFirst();
  }

  private static String plain(String name) {
    return name.replaceFirst("^" + TESTED, "");
  }

  private static Optional<Change> cost(
      String label, Map<String, Double> original, String name, double after) {
    return Optional.ofNullable(original.get(name))
        .filter(before -> before > 0 && Double.isFinite(after))
        .map(
            before ->
                new Change(
                    label,
                    ModelTable.amount(before),
                    ModelTable.amount(after),
                    Math.round(100 * after / before) + " % of the original's"));
  }

  private static Change speed(Latency timed) {
    return new Change(
        "ms for a batch of " + timed.rows(),
        ModelTable.amount(timed.originalMs()),
        ModelTable.amount(timed.ms()),
        String.format(Locale.ROOT, "%.1f times as fast", timed.originalMs() / timed.ms()));
  }

  private static String interval(Model model, String name) {
    return model
        .quality()
        .map(quality -> quality.intervals().get(name))
        .filter(ends -> ends.size() == 2)
        .map(ends -> ModelTable.number(ends.get(0)) + " to " + ModelTable.number(ends.get(1)))
        .orElse("");
  }

  private static List<String> sentences(Quality quality) {
    return Stream.concat(
            quality.tables().stream().map(Table::summary),
            quality.tables().stream().limit(1).map(Table::caption))
        .filter(text -> !text.isEmpty())
        .toList();
  }
}
