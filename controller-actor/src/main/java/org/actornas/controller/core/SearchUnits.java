package org.actornas.controller.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.protocol.work.Units;

/**
 * Converts each printed number to the unit in which the search has first read it. Only the
 * controller sees the trials of all nodes and of earlier processes.
 */
final class SearchUnits {
  private final Objectives objectives;

  /** The names that the user has bounded. Chance must not decide the unit of a bound. */
  private final Set<String> bounded = new HashSet<>();

  private final Map<String, String> units = new HashMap<>();
  private final Map<String, String> firstLines = new HashMap<>();

  /**
   * @param hasTarget whether a value of the main objective ends the search
   */
  SearchUnits(Objectives objectives, boolean hasTarget, List<Trial> history) {
    this.objectives = objectives;
    objectives.constraints().forEach(constraint -> bounded.add(constraint.name()));
    if (hasTarget) {
      bounded.add(objectives.main().name());
    }
    history.forEach(trial -> learn(trial.result()));
  }

  private void learn(Report report) {
    if (!report.hasFailed()) {
      report.remarks().units().forEach(unit -> units.putIfAbsent(unit.name(), unit.text()));
      report.remarks().quotesByName().forEach(firstLines::putIfAbsent);
    }
  }

  Outcome converted(Outcome outcome) {
    if (!(outcome instanceof Outcome.Evaluated all)) {
      return outcome;
    }
    return new Outcome.Evaluated(
        all.reports().stream().map(this::converted).toList(),
        all.tokens(),
        all.weightsVersion(),
        all.gradients(),
        all.untrained());
  }

  /** Returns a report in the units of the search, or a failure that ends the search. */
  Report converted(Report printed) {
    learn(printed);
    Report report = printed;
    for (Remarks.NamedText unit : printed.remarks().units()) {
      String name = unit.name();
      String wanted = units.getOrDefault(name, unit.text());
      if (report.hasFailed() || Units.areEqual(unit.text(), wanted)) {
        continue;
      }
      boolean converts = Units.convert(1, unit.text(), wanted).isPresent();
      report =
          converts && !bounded.contains(name)
              ? converted(report, name, unit.text(), wanted)
              : report.rejected(Units.conflict(name, wanted, unit.text(), lines(name, report)));
    }
    return report;
  }

  private String lines(String name, Report report) {
    return "\n  %s\n  %s"
        .formatted(
            firstLines.getOrDefault(name, ""),
            report.remarks().quotesByName().getOrDefault(name, ""));
  }

  private Report converted(Report report, String name, String from, String to) {
    Map<String, Double> numbers = report.numbersByName();
    numbers.computeIfPresent(name, (_, value) -> Units.convert(value, from, to).orElseThrow());
    Report result = report.withNumbers(NamedNumber.all(numbers));
    Course course = report.course().orElseThrow();
    List<Course.Point> curve = course.curve();
    if (name.equals(objectives.main().name())) {
      result = result.rewarded(Units.convert(report.reward(), from, to).orElseThrow());
      curve = curve.stream().map(point -> converted(point, from, to)).toList();
    }
    Remarks remarks =
        inUnit(course.remarks(), name, numbers.getOrDefault(name, result.reward()), to);
    return result.with(
        new Course(course.startMillis(), course.seconds(), curve, course.code(), remarks));
  }

  private static Course.Point converted(Course.Point point, String from, String to) {
    return new Course.Point(point.step(), Units.convert(point.value(), from, to).orElseThrow());
  }

  private static Remarks inUnit(Remarks remarks, String name, double value, String unit) {
    Map<String, String> quotes = remarks.quotesByName();
    quotes.computeIfPresent(name, (_, quote) -> Units.quoteConverted(quote, value, unit));
    Map<String, String> units = new LinkedHashMap<>();
    remarks.units().forEach(one -> units.put(one.name(), one.text()));
    units.put(name, unit);
    return Remarks.of(remarks.doubts(), remarks.textsByName(), quotes, units);
  }
}
