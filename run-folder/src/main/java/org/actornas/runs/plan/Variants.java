package org.actornas.runs.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What the finals of a problem try besides its candidates.
 *
 * @param all the most promising first; empty if all finalists have the settings of the
 *     configuration
 */
public record Variants(List<Variant> all, double cost, double closing, Selection selection)
    implements FinalStageRules {
  public static final Variants NONE = new Variants(List.of(), 1, 0);

  /** Variants of candidates that enter by their rank. */
  public Variants(List<Variant> all, double cost, double closing) {
    this(all, cost, closing, Selection.RANKED);
  }

  public Variants {
    all = List.copyOf(all);
  }

  @Override
  public int variantCount() {
    return Math.max(1, all.size());
  }

  /** More epochs give other finalists, so time is always of use. */
  @Override
  public long longest() {
    return Long.MAX_VALUE;
  }

  /** Further workers would save a finalist hardly any steps. */
  @Override
  public int mostWorkers() {
    return 8;
  }

  /** Returns a variant for each of the settings that this many finalists have. */
  public List<Variant> ofYardstick(int finalists) {
    Set<Object> seen = new HashSet<>();
    return all.stream().limit(finalists).filter(one -> seen.add(one.settings())).toList();
  }
}
