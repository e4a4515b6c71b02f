package org.actornas.deploy.study;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.deploy.study.StudyRun.Method;

/**
 * The strategies, variants and seeds of a study or of one command. A list is empty if nobody has
 * named it.
 *
 * @param variants the combinations of varied values. An empty one stands for the study's own
 *     settings
 */
public record StudyLists(
    List<Method> strategies, List<Map<String, String>> variants, List<Long> seeds) {

  public static final StudyLists NONE = new StudyLists(List.of(), List.of(), List.of());

  /** Returns the lists that run some strategies once each. */
  public static StudyLists once(List<Method> strategies, long seed) {
    return new StudyLists(strategies, List.of(Map.of()), List.of(seed));
  }

  /** Replaces each empty list. */
  public StudyLists or(StudyLists other) {
    return new StudyLists(
        strategies.isEmpty() ? other.strategies : strategies,
        variants.isEmpty() ? other.variants : variants,
        seeds.isEmpty() ? other.seeds : seeds);
  }

  /** Appends the entries that these lists lack. */
  public StudyLists plus(StudyLists more) {
    return new StudyLists(
        union(strategies, more.strategies),
        union(variants, more.variants),
        union(seeds, more.seeds));
  }

  public List<StudyRun> runs() {
    return StudyRun.plan(strategies, variants, seeds);
  }

  /** Whether any variant sets a key. */
  public boolean varies() {
    return variants.stream().anyMatch(variant -> !variant.isEmpty());
  }

  private static <T> List<T> union(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
