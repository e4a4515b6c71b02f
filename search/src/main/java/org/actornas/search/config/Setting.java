package org.actornas.search.config;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value that is read from the configuration: the value of one {@link Key}, or a record of several
 * values.
 */
@FunctionalInterface
interface Setting<T> {

  /**
   * Returns the value. If the value is invalid, reports the mistake to the reader and returns
   * empty.
   */
  Optional<T> read(SettingsReader reader);

  /** Converts the value of this setting. */
  default <U> Setting<U> as(Function<T, U> conversion) {
    return reader -> read(reader).map(conversion);
  }

  /** Returns a constant setting, for a record component that is not configurable. */
  static <T> Setting<T> constant(T value) {
    return reader -> Optional.of(value);
  }

  /** Falls back to {@code other} if the setting is 0. */
  static Setting<Integer> orWhereZero(Setting<Integer> setting, Setting<Integer> other) {
    return reader ->
        setting.read(reader).flatMap(value -> value == 0 ? other.read(reader) : Optional.of(value));
  }

  /**
   * Reads a record.
   *
   * @param components a setting for each component of the record, in the same order
   */
  static <T extends Record> Setting<T> record(Class<T> type, Setting<?>... components) {
    return reader -> {
      Object[] values = new Object[components.length];
      boolean complete = true;
      for (int i = 0; i < components.length; i++) {
        Optional<?> value =
            components[i].read(reader); // continues after an error, so that all errors are reported
        if (value.isPresent()) {
          values[i] = value.get();
        } else {
          complete = false;
        }
      }
      return complete ? Optional.of(create(type, values)) : Optional.empty();
    };
  }

  /**
   * Returns a copy of a record. Each replacement takes the place of the one component of its type.
   */
  static <T extends Record> T replacing(Class<T> type, T original, Object... replacements) {
    RecordComponent[] components = type.getRecordComponents();
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        values[i] = components[i].getAccessor().invoke(original);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the components of " + type + " cannot be read", e);
    }
    for (Object replacement : replacements) {
      int[] places =
          IntStream.range(0, components.length)
              .filter(i -> components[i].getType().isInstance(replacement))
              .toArray();
      if (places.length != 1) {
        throw new IllegalArgumentException(
            "%s has %d components for a %s".formatted(type, places.length, replacement.getClass()));
      }
      values[places[0]] = replacement;
    }
    return create(type, values);
  }

  private static <T extends Record> T create(Class<T> type, Object[] values) {
    try {
      Constructor<T> constructor =
          type.getConstructor(
              Stream.of(type.getRecordComponents())
                  .map(RecordComponent::getType)
                  .toArray(Class<?>[]::new));
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw new IllegalStateException("the keys of " + type + " do not fit its components", e);
    }
  }
}
