package org.actornas.controller.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variant;
import org.actornas.runs.plan.Variants;

/** Chooses the models that enter the finals. */
final class FinalsField {
  /** Finalists should differ in at least this share of their decisions. */
  private static final double DIVERSITY = 0.25;

  private FinalsField() {}

  /**
   * Returns the finalists, and then the yardsticks.
   *
   * @param given the candidates that enter whole, whatever their rank is
   * @param found the other candidates, best first
   */
  static List<Finalist> of(
      List<Trial> given, List<Trial> found, FinalsPlan plan, Variants variants) {
    List<Finalist> all = new ArrayList<>();
    int places = plan.finalists() - given.size();
    if (variants.all().isEmpty()) {
      Stream.concat(given.stream(), diverse(found, places).stream())
          .forEach(trial -> all.add(Finalist.entering(trial, false, Optional.empty())));
      if (plan.yardsticks() > 0) {
        all.add(Finalist.entering(all.get(0).trial(), true, Optional.empty()));
      }
      return all;
    }
    for (Trial trial : given) {
      Variant whole = new Variant(0, trial.architecture().size(), variants.of(0).settings());
      all.add(Finalist.entering(trial, false, Optional.of(whole)));
    }
    for (int place = 0; place < places; place++) {
      all.add(next(found, variants.of(place), all));
    }
    for (Variant variant : variants.ofYardstick(plan.finalists())) {
      all.add(Finalist.entering(all.get(0).trial(), true, Optional.of(variant)));
    }
    return all;
  }

  /** Returns the best candidate that gives a new model with a variant, or else the best of all. */
  private static Finalist next(List<Trial> found, Variant variant, List<Finalist> taken) {
    List<Architecture> known =
        taken.stream()
            .filter(one -> one.settings().equals(variant.settings()))
            .map(one -> one.trial().architecture())
            .toList();
    Trial best =
        found.stream()
            .filter(one -> !known.contains(variant.shorten(one).architecture()))
            .findFirst()
            .orElse(found.get(0));
    return Finalist.entering(best, false, Optional.of(variant));
  }

  /** Takes the best candidates. One that is like a better one only fills a place that is left. */
  private static List<Trial> diverse(List<Trial> ranked, int count) {
    List<Trial> chosen = new ArrayList<>();
    for (Trial one : ranked) {
      if (chosen.size() < count
          && chosen.stream().allMatch(other -> differ(one.architecture(), other.architecture()))) {
        chosen.add(one);
      }
    }
    return Stream.concat(chosen.stream(), ranked.stream()).distinct().limit(count).toList();
  }

  private static boolean differ(Architecture a, Architecture b) {
    return IntStream.range(0, a.size()).filter(i -> a.decision(i) != b.decision(i)).count()
        >= DIVERSITY * a.size();
  }
}
