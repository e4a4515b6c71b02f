package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.log.Labelled;
import org.actornas.tensorflow.CudaDriver;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;

/**
 * One key of the configuration and the values that it allows.
 *
 * @param path the key without {@code nas.}, such as {@code search.epochs}
 * @param expected a description of the allowed values, for error messages
 * @param labels the allowed values of an enum key; empty for other keys. An error message suggests
 *     the closest label
 * @param parser converts the value; throws an exception if the value has the wrong type
 */
record Key<T>(
    String path,
    String expected,
    List<String> labels,
    BiFunction<Config, String, T> parser,
    Predicate<T> allowed)
    implements Setting<T> {

  static final String AUTO = "auto";

  /** The real numbers that a key allows. */
  record Range(String text, DoublePredicate allowed) {
    static final Range POSITIVE = new Range("above 0", value -> value > 0);
    static final Range NOT_NEGATIVE = new Range("of at least 0", value -> value >= 0);
    static final Range AT_LEAST_ONE = new Range("of at least 1", value -> value >= 1);

    /** The range for dropout rates and moving-average decay rates. */
    static final Range BELOW_ONE =
        new Range("of at least 0 and below 1", value -> value >= 0 && value < 1);

    /** The range for factors that must not exceed 1. */
    static final Range UP_TO_ONE =
        new Range("above 0 and at most 1", value -> value > 0 && value <= 1);
  }

  private Key(
      String path, String expected, BiFunction<Config, String, T> parser, Predicate<T> allowed) {
    this(path, expected, List.of(), parser, allowed);
  }

  @Override
  public Optional<T> read(SettingsReader reader) {
    return reader.read(this);
  }

  private static BigDecimal number(Config config, String key) {
    return new BigDecimal(config.getString(key).strip());
  }

  static Key<Integer> whole(String path, int min) {
    return whole(path, min, 1_000_000_000);
  }

  static Key<Integer> whole(String path, int min, int max) {
    return whole(
        path,
        "a whole number from %,d to %,d".formatted(min, max),
        value -> value >= min && value <= max);
  }

  static Key<Integer> whole(String path, String expected, Predicate<Integer> allowed) {
    return new Key<>(path, expected, (config, key) -> number(config, key).intValueExact(), allowed);
  }

  /** A key whose value is a whole number, or {@value #AUTO}, which is read as empty. */
  static Key<OptionalInt> wholeOrAuto(String path, int min, int max) {
    return wholeOr(AUTO, path, min, max);
  }

  /** A key whose value is a whole number, or a word, which is read as empty. */
  static Key<OptionalInt> wholeOr(String word, String path, int min, int max) {
    Key<Integer> whole = whole(path, min, max);
    return new Key<>(
        path,
        whole.expected() + ", or " + word,
        List.of(word),
        (config, key) ->
            config.getString(key).strip().equals(word)
                ? OptionalInt.empty()
                : OptionalInt.of(whole.parser().apply(config, key)),
        value -> value.stream().boxed().allMatch(whole.allowed()));
  }

  static Key<Long> anyWhole(String path) {
    return new Key<>(
        path, "a whole number", (config, key) -> number(config, key).longValueExact(), any -> true);
  }

  static Key<Float> real(String path, Range range) {
    return new Key<>(
        path,
        "a number " + range.text,
        (config, key) -> number(config, key).floatValue(),
        value -> Float.isFinite(value) && range.allowed.test(value));
  }

  static Key<Boolean> flag(String path) {
    return new Key<>(path, "true or false", Config::getBoolean, any -> true);
  }

  /** A key whose value is the {@linkplain Labelled label} of an enum's constant. */
  static <E extends Enum<E>> Key<E> choice(String path, Class<E> type) {
    return choice(path, List.of(type.getEnumConstants()), Labelled::labelOf);
  }

  static <T> Key<T> choice(String path, List<T> constants, Function<T, String> label) {
    List<String> labels = constants.stream().map(label).toList();
    return new Key<>(
        path,
        "one of " + String.join(", ", labels),
        labels,
        (config, key) -> constants.get(labels.indexOf(config.getString(key))),
        any -> true);
  }

  /** Whether {@code groups} contains the key or one of its parent groups. */
  static boolean isIn(List<String> groups, String key) {
    return groups.stream().anyMatch(group -> key.equals(group) || key.startsWith(group + "."));
  }

  static Key<String> text(String path, String expected, Predicate<String> allowed) {
    return new Key<>(path, expected, Config::getString, allowed);
  }

  static Key<Path> folder(String path, String expected) {
    return new Key<>(path, expected, Key::path, folder -> !folder.toString().isBlank());
  }

  /** A key whose value is a file; may be empty. */
  static Key<Path> file(String path) {
    return new Key<>(path, "a file", Key::path, any -> true);
  }

  private static Path path(Config config, String key) {
    return Path.of(config.getString(key));
  }

  /** A key whose value is a non-empty list or comma-separated string. */
  static <T> Key<List<T>> list(String path, String expected, Function<String, T> parse) {
    return new Key<>(
        path,
        expected,
        (config, key) -> items(config, key).map(parse).toList(),
        values -> !values.isEmpty());
  }

  /** A key whose value is a list of devices, or {@value #AUTO} for those of this machine. */
  static Key<List<Device>> devices(String path) {
    return new Key<>(
        path,
        "cpu or gpu:N, or a list of them such as [cpu, \"gpu:0\"], or " + AUTO,
        (config, key) ->
            items(config, key).toList().equals(List.of(AUTO))
                ? Gpus.orCpu(CudaDriver.find())
                : items(config, key).map(Device::new).toList(),
        devices -> !devices.isEmpty());
  }

  /** A key whose value is a list or comma-separated string; may be empty. */
  static Key<List<String>> texts(String path, String expected, Predicate<String> allowed) {
    return new Key<>(
        path,
        expected,
        (config, key) -> items(config, key).filter(text -> !text.isEmpty()).toList(),
        texts -> texts.stream().allMatch(allowed));
  }

  private static Stream<String> items(Config config, String key) {
    List<String> texts =
        config.getValue(key).valueType() == ConfigValueType.LIST
            ? config.getStringList(key)
            : List.of(config.getString(key).split(",", -1));
    return texts.stream().map(String::strip);
  }

  /** A key whose value is a list of decisions; may be empty. */
  static Key<List<Decision>> decisions(String path) {
    return new Key<>(
        path,
        "a list such as [{ name = layers, choices = [1, 2] }]",
        DecisionList::parse,
        any -> true);
  }

  /** A key whose value is a program and its arguments, as a list or one text; may be empty. */
  static Key<List<String>> command(String path) {
    return new Key<>(
        path,
        "a program with its arguments, such as [python3, train.py]",
        CommandWords::parse,
        any -> true);
  }

  static Key<Duration> duration(String path, Duration min) {
    return new Key<>(
        path,
        "a duration of at least %d ms, such as 30 s".formatted(min.toMillis()),
        Durations::read,
        value -> value.compareTo(min) >= 0);
  }

  /** A duration that must name its unit, because milliseconds taken by mistake would do harm. */
  static Key<Duration> durationWithUnit(String path) {
    return new Key<>(
        path,
        "0, or a duration with its unit, such as 10 minutes",
        (config, key) ->
            config.getString(key).strip().matches("[\\d.]*[1-9][\\d.]*")
                ? Duration.ofSeconds(-1)
                : Durations.read(config, key),
        value -> !value.isNegative());
  }

  /** A key whose value is a size, or {@code none}, which is read as the largest number. */
  static Key<Long> sizeOrNone(String path) {
    return new Key<>(
        path,
        "a size such as 64 MiB, or none",
        List.of("none"),
        (config, key) ->
            config.getString(key).equals("none") ? Long.MAX_VALUE : config.getBytes(key),
        value -> value >= 0);
  }

  /** A key whose value is a size in bytes. */
  static Key<Long> size(String path, long min) {
    return new Key<>(
        path,
        "a size of at least %d KiB, such as 64 MiB".formatted(min / 1024),
        Config::getBytes,
        value -> value >= min);
  }
}
