package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Selection;
import org.actornas.runs.plan.Variant;
import org.actornas.runs.plan.Variants;

/** Chooses the models that enter the finals. */
final class FinalsField {
  /** Finalists should differ in at least this share of their decisions. */
  private static final double DIVERSITY = 0.25;

  /** The highest value of {@code finals.candidates}. */
  private static final int MOST = 1024;

  private FinalsField() {}

  /**
   * Returns the round with which finals begin.
   *
   * @param given the candidates that enter as they are, whatever their rank is
   * @param found the other candidates, best first
   * @param yardstick the candidate that is the user's yardstick
   */
  static StageRound of(
      List<Trial> given,
      List<Trial> found,
      Optional<Trial> yardstick,
      Brackets brackets,
      FinalsPlan usual,
      FinalsPace pace,
      Optional<DesignContest> contest) {
    return pace.variants().all().isEmpty()
        ? alongFront(
            brackets.divide(given),
            brackets.divide(found),
            yardstick,
            usual,
            pace,
            contest.filter(any -> pace.hasOneWinner(usual)))
        : withVariants(given, found, usual, pace);
  }

  private static StageRound alongFront(
      List<List<Trial>> given,
      List<List<Trial>> found,
      Optional<Trial> yardstick,
      FinalsPlan usual,
      FinalsPace pace,
      Optional<DesignContest> contest) {
    List<Integer> sizes = new ArrayList<>();
    boolean isAlone = contest.isPresent() && pace.limits().finalists() == 1;
    int least = 1;
    int rates = contest.filter(own -> own.otherRate() != 1 && !isAlone).isPresent() ? 1 : 0;
    for (int i = 0; i < given.size(); i++) {
      sizes.add(given.get(i).size() + found.get(i).size() + rates);
      least =
          Math.max(
              least, given.get(i).size() + rates + Math.min(isAlone ? 0 : 1, found.get(i).size()));
    }
    int shortest = contest.isPresent() ? DesignContest.FIRST_ROUND : FinalsPlan.SHORTEST_ROUND;
    FinalsPlan plan =
        pace.begin(
            usual.withBrackets(sizes), least, Collections.max(sizes), Variants.NONE, shortest);
    List<Finalist> all = new ArrayList<>();
    for (int i = 0; i < given.size(); i++) {
      if (contest.isPresent()) {
        all.addAll(contest.get().entering(given.get(i), found.get(i), plan.finalists()));
        continue;
      }
      List<Trial> field = new ArrayList<>(given.get(i));
      field.addAll(diverse(found.get(i), plan.finalists() - field.size()));
      for (Trial trial : field) {
        all.add(Finalist.entering(trial, false, Optional.empty()).in(i));
      }
    }
    if (plan.yardsticks() > 0) {
      all.add(Finalist.entering(yardstick.orElse(all.get(0).trial()), true, Optional.empty()));
    }
    return new StageRound(plan, all, 0);
  }

  private static StageRound withVariants(
      List<Trial> given, List<Trial> found, FinalsPlan usual, FinalsPace pace) {
    Selection selection = pace.variants().selection();
    int least = given.size() + Math.min(1, found.size());
    List<Finalist> models = models(given, selection.finalists(found), pace.variants().all());
    Variants tried =
        new Variants(models.stream().map(one -> one.variant().orElseThrow()).toList(), 1, 0);
    FinalsPlan plan =
        pace.begin(
            usual, Math.min(least, models.size()), models.size(), tried, FinalsPlan.SHORTEST_ROUND);
    List<Finalist> all = new ArrayList<>(models.subList(0, plan.finalists()));
    Trial first = all.get(0).trial();
    Trial yardstick = selection.yardstick().map(first::with).orElse(first);
    for (Variant variant : tried.ofYardstick(plan.yardsticks() == 0 ? 0 : plan.finalists())) {
      all.add(Finalist.entering(yardstick, true, Optional.of(variant)));
    }
    return new StageRound(plan, all, 0);
  }

  /** Lets the variants take turns. Each takes the best candidate that gives a new model with it. */
  private static List<Finalist> models(
      List<Trial> given, List<Trial> found, List<Variant> variants) {
    Map<List<Object>, Finalist> models = new LinkedHashMap<>();
    for (Trial trial : given) {
      enter(trial, new Variant(0, trial.architecture().size(), variants.get(0).settings()), models);
    }
    List<Iterator<Trial>> untried = variants.stream().map(any -> found.iterator()).toList();
    while (untried.stream().anyMatch(Iterator::hasNext) && models.size() < MOST) {
      for (int i = 0; i < variants.size(); i++) {
        for (int before = models.size(); models.size() == before && untried.get(i).hasNext(); ) {
          enter(untried.get(i).next(), variants.get(i), models);
        }
      }
    }
    return List.copyOf(models.values());
  }

  private static void enter(Trial candidate, Variant variant, Map<List<Object>, Finalist> models) {
    Finalist one =
        Finalist.entering(
            candidate,
            false,
            Optional.of(new Variant(models.size(), variant.decisions(), variant.settings())));
    models.putIfAbsent(List.of(one.trial().architecture(), one.settings()), one);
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
