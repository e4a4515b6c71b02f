package org.actornas.checkpoint;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The corpus and the settings that identify a search or a training run. Resuming requires both to
 * be unchanged.
 *
 * @param corpus the SHA-256 of the corpus
 * @param settings the settings that determine the result, by key
 * @param ignored the keys that a saved identity may have, although they may change. This component
 *     is not saved
 */
public record Identity(
    String corpus, Map<String, String> settings, @JsonIgnore Set<String> ignored) {

  public Identity {
    // sorted, so that equal settings are saved as equal bytes
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));

    ignored = Set.copyOf(ignored);
  }

  @JsonCreator
  public Identity(
      @JsonProperty("corpus") String corpus,
      @JsonProperty("settings") Map<String, String> settings) {
    this(corpus, settings, Set.of());
  }

  /** Returns a copy with one more setting. */
  public Identity with(String key, String value) {
    Map<String, String> all = new TreeMap<>(settings);
    all.put(key, value);
    return new Identity(corpus, all, ignored);
  }

  /** Returns a copy that saves a key, but accepts any value of it in a saved identity. */
  public Identity changing(String key) {
    Set<String> free = new TreeSet<>(ignored);
    free.add(key);
    return new Identity(corpus, settings, free);
  }

  /** Returns a copy without the given keys, which also ignores them in a saved identity. */
  public Identity ignoring(Set<String> keys) {
    Map<String, String> rest = new TreeMap<>(settings);
    rest.keySet().removeAll(keys);
    return new Identity(corpus, rest, keys);
  }

  /** Returns a copy that ignores the keys which another identity lacks. */
  public Identity limitedTo(Identity other) {
    Set<String> free = new TreeSet<>(settings.keySet());
    free.removeAll(other.settings.keySet());
    free.addAll(ignored);
    return ignoring(free);
  }

  /**
   * Checks that a search or a training run with this identity can be resumed now.
   *
   * @param now the current corpus and settings
   * @throws UnfitFilesException if the identities differ. The message names the keys and both
   *     values
   */
  public void requireSame(Identity now) throws UnfitFilesException {
    Map<String, String> saved = new TreeMap<>(settings);
    saved.keySet().removeAll(now.ignored);
    String changes = changes(saved, now.ignoring(now.ignored).settings);
    if (!changes.isEmpty()) {
      throw new ChangedException("since it was started, " + changes);
    }
    if (!corpus.equals(now.corpus)) {
      throw new OtherTextException();
    }
  }

  /**
   * Describes the settings that differ, for example {@code nas.search.epochs has changed from 3 to
   * 4}. Returns an empty string if no value differs.
   */
  public static String changes(Map<String, String> before, Map<String, String> now) {
    TreeSet<String> keys = new TreeSet<>(before.keySet());
    keys.addAll(now.keySet());
    return keys.stream()
        .filter(key -> !Objects.equals(before.get(key), now.get(key)))
        .map(
            key ->
                "%s has changed from %s to %s"
                    .formatted(
                        key, before.getOrDefault(key, "nothing"), now.getOrDefault(key, "nothing")))
        .collect(Collectors.joining(", "));
  }

  /** Thrown if the corpus differs from the saved one. */
  public static final class OtherTextException extends UnfitFilesException {
    private OtherTextException() {
      super(
          "the text of nas.corpus.path is not the one that it was started with. Put the old text"
              + " back, or set the key to its folder");
    }
  }

  /** Thrown if settings differ from the saved ones. */
  public static final class ChangedException extends UnfitFilesException {
    private final String changes;

    private ChangedException(String changes) {
      super(changes + ". These settings determine the result, so they must not change");
      this.changes = changes;
    }

    /** Names the keys and both values, for a caller that allows the change. */
    public String changes() {
      return changes;
    }
  }
}
