package org.actornas.analysis.evidence;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.work.Report;

/** Puts several objectives and constraints into words, alike for the terminal and the report. */
public final class TradeOffs {
  /** Says why a best value can be worse than the mean beside it. */
  public static final String BEST_AND_MEAN =
      "The constraints come first in the choice of the best. The mean also counts architectures that miss them.";

  private TradeOffs() {}

  /**
   * The objectives, and then the other numbers that have a constraint, for the columns of a table.
   */
  public static List<Objective> numbers(Objectives objectives) {
    Map<String, Objective> all = new LinkedHashMap<>();
    objectives.all().forEach(one -> all.put(one.name(), one));
    for (Constraint one : objectives.constraints()) {
      all.putIfAbsent(one.name(), new Objective(one.name(), Objective.Goal.MIN, -1));
    }
    return List.copyOf(all.values());
  }

  /** Lists the objectives, as in {@code accuracy (max), latency (min)}. */
  public static String goals(Objectives objectives) {
    return objectives.all().stream()
        .map(one -> "%s (%s)".formatted(one.name(), one.goal().label()))
        .collect(Collectors.joining(", "));
  }

  /**
   * Says how many architectures meet the constraints; empty if there are none, or none is complete.
   */
  public static Optional<String> feasibility(Objectives objectives, Ranking ranking, String noun) {
    List<Report> complete =
        ranking.all().stream().map(Ranking.Entry::report).filter(Report::isComplete).toList();
    if (objectives.constraints().isEmpty() || complete.isEmpty()) {
      return Optional.empty();
    }
    String bounds =
        objectives.constraints().stream()
            .map(Constraint::text)
            .collect(Collectors.joining(" and "));
    long met = complete.stream().filter(objectives::accepts).count();
    return Optional.of(
        met == 0
            ? "No %s meets %s. The one shown as the best only comes closest."
                .formatted(noun, bounds)
            : "%d of %d %s %s %s %s."
                .formatted(
                    met,
                    complete.size(),
                    evaluated(objectives),
                    SearchTerms.plural(noun),
                    met == 1 ? "meets" : "meet",
                    bounds));
  }

  /** The adjective for compared architectures. A final candidate's value may be an estimate. */
  public static String evaluated(Objectives objectives) {
    return objectives.comparesAllTrials() ? "fully evaluated" : "scored";
  }

  /** Picks evenly spaced items of a long list, including its first and its last. */
  public static <T> List<T> spread(List<T> all, int most) {
    return all.size() <= most
        ? all
        : IntStream.range(0, most)
            .mapToObj(i -> all.get((int) (i * (all.size() - 1L) / (most - 1))))
            .toList();
  }
}
