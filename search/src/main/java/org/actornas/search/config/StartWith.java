package org.actornas.search.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.Requirements;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.NamedChoices;
import org.actornas.runs.results.NamedResult;
import org.actornas.search.text.Printable;
import org.actornas.strategies.proposal.StartingPoint;

/** The key {@code start-with}. An object of this class completes one entry to an architecture. */
final class StartWith {

  static final Key<List<ConfigObject>> KEY =
      new Key<>(
          "start-with",
          "a list such as [{ lr = 0.01, layers = 2 }]",
          List.of(),
          (config, key) -> List.copyOf(config.getObjectList(key)),
          any -> true);

  static final Key<Optional<ConfigObject>> YARDSTICK =
      new Key<>(
          "yardstick",
          "the choices of an architecture, such as { depth = 2, width = 64 }, or none",
          List.of(),
          (config, key) ->
              config.getAnyRef(key).equals("none")
                  ? Optional.empty()
                  : Optional.of(config.getObject(key)),
          any -> true);

  /** The group in an entry that has no choices, but the entry's name and result. */
  private static final String OWN = "nas";

  private static final String RESULT = "result";
  private static final String OPTIONAL = "optional";

  /** Limits the search among decisions that share their names. */
  private static final int MOST_ATTEMPTS = 100_000;

  private final SearchSpace space;
  private final NamedChoices names;

  /** For each value of the entry, the decisions that have it. */
  private final List<List<Place>> places = new ArrayList<>();

  private String label = "";
  private Optional<Report> result = Optional.empty();
  private boolean isOptional;
  private int attempts;
  private int decisions = Integer.MAX_VALUE;

  private record Place(int step, int level) {}

  private StartWith(SearchSpace space, NamedChoices names) {
    this.space = space;
    this.names = names;
  }

  /** Reports the first wrong entry to the reader of these settings. */
  static void check(SearchConfig config, SettingsReader keys) {
    int entries = config.startWith().size() + (config.ownYardstick().isPresent() ? 1 : 0);
    if (entries == 0) {
      return;
    }
    checkYardstick(config, keys);
    int samples = config.problem().schedule().candidates().count();
    if (samples > 0 && entries >= samples) {
      keys.reject(
          KEY.path(),
          "expected fewer entries than nas.search.final-samples, which is "
              + samples
              + ": each takes the place of one, and so does a baseline model");
      return;
    }
    try {
      var _ = points(config);
    } catch (InvalidValueException e) {
      keys.reject(KEY.path(), String.valueOf(e.getMessage()));
    }
  }

  private static void checkYardstick(SearchConfig config, SettingsReader keys) {
    if (config.ownYardstick().isPresent()
        && !config.evaluation().kind().reads(ProblemKind.Keys.SUPERNET)) {
      keys.reject(
          YARDSTICK.path(),
          "expected none unless nas.evaluation.kind is supernet. Name your own settings in nas.start-with");
      return;
    }
    try {
      var _ = config.yardstickPoint();
    } catch (IllegalArgumentException e) {
      keys.reject(YARDSTICK.path(), Printable.of(String.valueOf(e.getMessage())));
    }
  }

  /**
   * Completes each entry with random choices.
   *
   * @throws InvalidValueException if no architecture has the values of an entry
   */
  static List<StartingPoint> points(SearchConfig config) {
    SearchSpace space = config.space();
    NamedChoices names = new NamedChoices(space);
    CounterRandom random = new CounterRandom(config.run().seed());
    List<StartingPoint> points = new ArrayList<>();
    for (ConfigObject entry : config.startWith()) {
      try {
        StartWith start = new StartWith(space, names);
        entry.forEach(
            (name, value) -> {
              if (config.searchesCells() && name.equals("cell")) {
                start.addCell(
                    String.valueOf(value.unwrapped()),
                    config.recipe().cells(),
                    config.recipe().fewestNodes() == 1);
              } else if (name.equals(OWN)
                  && value instanceof ConfigObject own
                  && !own.isEmpty()
                  && Set.of("name", RESULT, OPTIONAL).containsAll(own.keySet())
                  && own.keySet().stream()
                      .noneMatch(key -> space.names().contains(OWN + "." + key))) {
                start.label = own.containsKey("name") ? own.toConfig().getString("name") : "";
                start.isOptional = own.containsKey(OPTIONAL) && own.toConfig().getBoolean(OPTIONAL);
                if (own.containsKey(RESULT)) {
                  start.result = Optional.of(result(own.toConfig().getObject(RESULT), config));
                }
              } else {
                start.add(name, value);
              }
            });
        StartingPoint point =
            start.complete(random.at(CounterRandom.Purpose.ARCHITECTURE, points.size()));
        points.add(point.result().isPresent() ? requireWhole(point) : point);
      } catch (IllegalArgumentException | ConfigException e) {
        throw new InvalidValueException(
            Printable.of("entry %d is wrong: %s".formatted(points.size() + 1, e.getMessage())));
      }
    }
    return points;
  }

  /** Reads the numbers that the user has measured for an entry. */
  private static Report result(ConfigObject written, SearchConfig config) {
    if (config.problem().schedule().usesSharedWeights()) {
      throw new IllegalArgumentException("a search with shared weights takes no result");
    }
    Map<String, Double> numbers = new TreeMap<>();
    written.forEach(
        (name, any) -> numbers.put(name, WrittenRange.number(written, name).doubleValue()));
    Objectives objectives = config.problem().objectives();
    Double given = numbers.remove(Objective.REWARD.name());
    double reward = given != null ? given : -numbers.getOrDefault("loss", Double.NaN);
    Report report = Report.of(reward, Report.NamedNumber.all(numbers));
    List<String> missing = objectives.missingIn(report);
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException("its result has no number " + String.join(", ", missing));
    }
    return objectives.rewarded(report);
  }

  /** Reads one entry that must have every active decision. */
  static Architecture whole(SearchSpace space, String text) {
    try {
      return whole(
              space,
              new HoconReader()
                  .parse(text, "the choices", new NoIncludes("the choices"))
                  .resolve(ConfigResolveOptions.noSystem())
                  .root())
          .architecture();
    } catch (ConfigException | InvalidValueException e) {
      throw new IllegalArgumentException("it is no object in JSON or HOCON", e);
    }
  }

  static StartingPoint whole(SearchSpace space, ConfigObject entry) {
    StartWith start = new StartWith(space, new NamedChoices(space));
    entry.forEach(start::add);
    return requireWhole(
        start.complete(new CounterRandom(0).at(CounterRandom.Purpose.ARCHITECTURE, 0)));
  }

  private static StartingPoint requireWhole(StartingPoint point) {
    List<String> missing = new ArrayList<>(point.space().choicesOf(point.architecture()).keySet());
    missing.removeAll(point.given().keySet());
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException("it has no choice for " + String.join(", ", missing));
    }
    return point;
  }

  /** The number of nodes of an entry's cell; empty if the entry has no cell that can be read. */
  static Optional<Integer> nodes(ConfigObject entry) {
    try {
      return Optional.ofNullable(entry.get("cell"))
          .map(
              cell ->
                  ArchitectureText.parse(String.valueOf(cell.unwrapped())).architecture().nodes());
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // check reports it
    }
  }

  private void addCell(String text, Cells cells, boolean mayBeShort) {
    RecurrentCell cell = ArchitectureText.parse(text).architecture();
    int nodes = cells.nodes();
    if (mayBeShort ? cell.nodes() > nodes : cell.nodes() != nodes) {
      throw new IllegalArgumentException(
          "the cell has %d nodes, but nas.search-space.nodes is %d".formatted(cell.nodes(), nodes));
    }
    Architecture architecture = cells.architecture(cell);
    decisions = architecture.size();
    boolean[] active = space.active(architecture.decisions());
    for (int step = 0; step < decisions; step++) {
      if (active[step]) {
        places.add(List.of(new Place(step, architecture.decision(step))));
      }
    }
  }

  private void add(String name, ConfigValue value) {
    List<Integer> steps =
        IntStream.range(0, space.size())
            .filter(step -> space.name(step).equals(name))
            .boxed()
            .toList();
    JsonNode json = NamedResult.value(WrittenValue.choice(value));
    List<Place> found =
        steps.stream()
            .map(step -> new Place(step, names.level(step, json)))
            .filter(place -> place.level >= 0)
            .toList();
    if (found.isEmpty()
        && value.unwrapped() instanceof String text
        && text.matches("-?\\d[\\d.eE+-]*|true|false")) {
      // --set yardstick.width=64 gives a text
      ConfigValue read = ConfigFactory.parseString("v=" + text.replace("+", "")).getValue("v");
      if (!(read.unwrapped() instanceof String)) {
        add(name, read);
        return;
      }
    }
    if (found.isEmpty()
        && value instanceof ConfigObject group
        && !group.isEmpty()
        && space.names().stream().anyMatch(other -> other.startsWith(name + "."))) {
      // HOCON reads optimizer.lr = 0.1 as a group
      group.forEach((inner, each) -> add(name + "." + inner, each));
      return;
    } else if (steps.isEmpty()) {
      throw new IllegalArgumentException(
          "there is no decision '%s'%s".formatted(name, Spelling.suggestion(name, space.names())));
    }

    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "%s = %s is outside the search space: expected %s"
              .formatted(
                  name,
                  WrittenValue.hocon(value),
                  steps.stream().map(this::values).distinct().collect(Collectors.joining(" or "))));
    }
    places.add(found);
  }

  private String values(int step) {
    int listed = Math.min(20, space.choices(step));
    return space.levels(step) instanceof NumberRange range
        ? range.toString()
        : IntStream.range(0, listed)
            .mapToObj(i -> space.json(step, i))
            .collect(
                Collectors.joining(", ", "one of ", listed < space.choices(step) ? ", ..." : ""));
  }

  private StartingPoint complete(RandomGenerator random) {
    List<Place> chosen = new ArrayList<>();
    if (!choose(chosen)) {
      throw new IllegalArgumentException(
          "no architecture has all its values, because a `when` excludes one of them. Leave out the inactive decision");
    }
    int[] levels =
        IntStream.range(0, space.size()).map(step -> space.levels(step).draw(random)).toArray();
    for (SearchSpace.Condition needed : requirements(chosen).conditions()) {
      int choice = List.copyOf(needed.values()).get(random.nextInt(needed.values().size()));
      levels[needed.step()] =
          space.levels(needed.step()) instanceof NumberRange range
              ? range.drawIn(choice, random)
              : choice;
    }
    Map<String, Object> given = new HashMap<>();
    for (Place place : chosen) {
      levels[place.step] = place.level;
      given.put(space.name(place.step), space.decisions().get(place.step).value(place.level));
    }
    return new StartingPoint(
        space, given, space.architecture(levels), decisions, result, label, isOptional);
  }

  /** Adds a place for each further value, so that all can be active at once. */
  private boolean choose(List<Place> chosen) {
    if (chosen.size() == places.size()) {
      return true;
    }
    for (Place place : places.get(chosen.size())) {
      chosen.add(place);
      if (attempts++ < MOST_ATTEMPTS && requirements(chosen).canBeMet() && choose(chosen)) {
        return true;
      }
      chosen.remove(chosen.size() - 1);
    }
    return false;
  }

  private Requirements requirements(List<Place> chosen) {
    return Requirements.of(
        space.decisions(),
        chosen.stream()
            .map(
                place ->
                    new SearchSpace.Condition(
                        place.step, Set.of(space.levels(place.step).choice(place.level))))
            .toList());
  }
}
