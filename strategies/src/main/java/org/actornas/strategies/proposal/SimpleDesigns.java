package org.actornas.strategies.proposal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.Untried;

/**
 * The architectures that a person would try. Decisions are <em>alike</em> if they have the same
 * options, and a simple design gives all of them one option. Ranges stay as they are.
 */
public final class SimpleDesigns {
  /** In a space up to this size, each architecture is a design. */
  private static final int SMALL = 16;

  private static final int LEADERS = 3;

  private final SearchSpace space;
  private final ToDoubleFunction<Architecture> load;
  private final List<List<Integer>> groups;
  private final List<Double> shares;
  private final int[] base;
  private final List<Architecture> designs;

  /**
   * @param given the user's design, of which the others are variations
   * @param load the highest ratio of a known cost to its bound; 0 if there is none
   * @param front the bounds that should each have a model. The loosest one has the load 1
   */
  public SimpleDesigns(
      SearchSpace space,
      Architecture given,
      ToDoubleFunction<Architecture> load,
      List<Double> front) {
    this.shares =
        front.isEmpty()
            ? List.of(1.0)
            : front.stream().map(one -> one / Collections.max(front)).toList();
    this.space = space;
    this.load = load;
    this.groups =
        List.copyOf(
            IntStream.range(0, space.size())
                .filter(step -> space.decisions().get(step).range().isEmpty())
                .boxed()
                .collect(
                    Collectors.groupingBy(
                        step -> space.decisions().get(step).choices(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    this.base = continued(given);
    List<Architecture> first = new Untried(space).stream().limit(SMALL + 1).toList();
    this.designs =
        within(
            Stream.concat(variations(), first.size() <= SMALL ? first.stream() : Stream.empty()));
  }

  /** For a search whose strategy has compared models with their own weights. */
  public static SimpleDesigns none(SearchSpace space) {
    return new SimpleDesigns(
        space, Architecture.of(new int[space.size()]), any -> Double.POSITIVE_INFINITY, List.of());
  }

  /** The designs within the bounds. Any first few of them vary as many groups as they can. */
  public List<Architecture> all() {
    return designs;
  }

  private Stream<Architecture> variations() {
    List<int[]> plain = new ArrayList<>();
    for (int option = 0; option < space.maxChoices(); option++) {
      for (List<Integer> group : groups) {
        if (option < space.choices(group.get(0))) {
          int[] varied = with(base, group, option);
          shares.forEach(share -> plain.add(filled(varied, group, share)));
          plain.add(varied);
        }
      }
    }
    return plain.stream().map(space::architecture);
  }

  /** Gives the other groups the options with which a design comes closest to the bounds. */
  private int[] filled(int[] design, List<Integer> kept, double share) {
    int[] best = design;
    for (List<Integer> group : groups) {
      for (int option = 0; !group.equals(kept) && option < space.choices(group.get(0)); option++) {
        int[] other = with(best, group, option);
        best = fit(other, share) > fit(best, share) ? other : best;
      }
    }
    return best;
  }

  private double fit(int[] design, double share) {
    double own = load.applyAsDouble(space.architecture(design));
    return own <= share ? own : -own;
  }

  /**
   * Mixes architectures. The first mixture has the changes that the three leaders have made to the
   * user's design. In the further ones, the best takes turns with another in like places, or takes
   * its changes.
   */
  public List<Architecture> mixtures(List<Architecture> bestFirst) {
    List<int[]> all = bestFirst.stream().distinct().map(this::continued).toList();
    Stream<int[]> pairs =
        all.stream().flatMap(one -> Stream.of(inTurns(all.get(0), one), joined(one, all.get(0))));
    return within(
        Stream.concat(all.stream().limit(LEADERS).reduce(this::joined).stream(), pairs)
            .map(space::architecture)
            .filter(one -> !bestFirst.contains(one)));
  }

  private int[] joined(int[] one, int[] other) {
    return IntStream.range(0, base.length)
        .map(step -> one[step] == base[step] ? other[step] : one[step])
        .toArray();
  }

  private int[] inTurns(int[] one, int[] other) {
    int[] mixed = one.clone();
    boolean[] active = space.active(one);
    for (List<Integer> group : groups) {
      List<Integer> places = group.stream().filter(step -> active[step]).toList();
      for (int place = 1; place < places.size(); place += 2) {
        mixed[places.get(place)] = other[places.get(place)];
      }
    }
    return mixed;
  }

  /** Gives each inactive decision the option of the like one before it. */
  private int[] continued(Architecture architecture) {
    int[] levels = architecture.decisions();
    boolean[] active = space.active(levels);
    for (List<Integer> group : groups) {
      for (int place = 1; place < group.size(); place++) {
        levels[group.get(place)] = levels[group.get(active[group.get(place)] ? place : place - 1)];
      }
    }
    return levels;
  }

  private static int[] with(int[] design, List<Integer> group, int option) {
    int[] changed = design.clone();
    group.forEach(step -> changed[step] = option);
    return changed;
  }

  private List<Architecture> within(Stream<Architecture> all) {
    return all.distinct().filter(one -> load.applyAsDouble(one) <= 1).toList();
  }
}
