package org.actornas.analysis.report;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Look.Marker;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Point;
import org.hipparchus.stat.StatUtils;

/**
 * A group of runs with its plot style. The runs use the same strategy and reconstruction loss.
 *
 * @param seeds the first run of each seed
 */
record ReportedStrategy(String label, Look look, List<RunFindings> runs, List<RunFindings> seeds) {
  /**
   * Fallback colours and markers for strategies without a fixed colour. The first colours come from
   * the colour-blind-safe Okabe-Ito palette, darkened for a white background.
   */
  private static final List<Look> FURTHER =
      List.of(
          Look.solid("#00795a", Marker.DIAMOND),
          Look.solid("#a8457f", Marker.SQUARE),
          Look.solid("#8a6d00", Marker.TRIANGLE),
          Look.solid("#6a51a3", Marker.DIAMOND),
          Look.solid("#3aa6d9", Marker.TRIANGLE),
          Look.solid("#e69f00", Marker.CIRCLE),
          Look.solid("#7f1d1d", Marker.CIRCLE),
          Look.solid("#6aa819", Marker.SQUARE),
          Look.solid("#1b2a6b", Marker.TRIANGLE));

  static List<ReportedStrategy> of(StudyFindings findings) {
    Function<List<RunEvidence>, List<RunFindings>> findingsOf =
        runs -> runs.stream().map(run -> requireNonNull(findings.runs().get(run.id()))).toList();
    List<ReportedStrategy> strategies = new ArrayList<>();
    for (StrategyRuns group :
        StrategyRuns.of(findings.runs().values().stream().map(RunFindings::evidence).toList())) {
      strategies.add(
          new ReportedStrategy(
              group.label(),
              look(group.runs().get(0).strategy(), strategies),
              findingsOf.apply(group.runs()),
              findingsOf.apply(group.seeds())));
    }
    return strategies;
  }

  /**
   * Selects the style of a strategy. Each of the built-in strategies has the same colour in every
   * report. If a strategy appears again with other settings, it gets a fallback colour.
   */
  private static Look look(String name, List<ReportedStrategy> before) {
    boolean isSecond = before.stream().anyMatch(strategy -> strategy.name().equals(name));
    return switch (isSecond ? "" : name) {
      case "random" -> Look.solid("#6b6b6b", Marker.SQUARE);
      case "enas" -> Look.solid("#d55e00", Marker.TRIANGLE);
      case "enas-memory" -> Look.solid("#0072b2", Marker.CIRCLE);
      default ->
          further((int) before.stream().filter(strategy -> !strategy.hasOwnColour()).count());
    };
  }

  private boolean hasOwnColour() {
    return FURTHER.stream().noneMatch(further -> further.colour().equals(look.colour()));
  }

  /** Returns the fallback style with the given index. */
  static Look further(int number) {
    Look look = FURTHER.get(number % FURTHER.size());
    return number < FURTHER.size() ? look : look.dashes();
  }

  /** The name of the strategy, without the reconstruction loss suffix. */
  String name() {
    return first().evidence().strategy();
  }

  RunFindings first() {
    return runs.get(0);
  }

  String plainLabel() {
    return first().evidence().plainLabel();
  }

  boolean hasPolicy() {
    return first().evidence().hasPolicy();
  }

  boolean isRandom() {
    return first().evidence().isRandom();
  }

  /** Returns the label in a form that is safe for file names. */
  String key() {
    return key(label);
  }

  static String key(String text) {
    return text.toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9.]+", "-")
        .replace('.', '_')
        .replaceAll("^-|-$", "");
  }

  /** Returns a line that plots a metric by epoch, averaged over seeds. */
  Series line(String name, Look drawn, ToDoubleFunction<EpochPoint> value) {
    return Series.mean(
        name,
        drawn,
        seeds.stream()
            .flatMap(run -> run.evidence().epochs().stream())
            .map(epoch -> Point.at(epoch.epoch(), value.applyAsDouble(epoch))));
  }

  /**
   * Formats the mean over seeds, with the standard deviation if several seeds have a value. If some
   * seeds have no value, appends the number of seeds included.
   *
   * @param value the value of a seed; NaN if the seed has none
   */
  String mean(ToDoubleFunction<RunFindings> value, DoubleFunction<String> form) {
    double[] values = seeds.stream().mapToDouble(value).toArray();
    double[] known = Arrays.stream(values).filter(number -> !Double.isNaN(number)).toArray();
    String mean = form.apply(StatUtils.mean(known));
    double deviation = Math.sqrt(StatUtils.variance(known));
    String spread =
        known.length < 2 || Double.isNaN(deviation)
            ? ""
            : " ± " + form.apply(deviation).replaceFirst("^\\+", "");
    String share =
        known.length == 0 || known.length == values.length
            ? ""
            : ", %s of %s seeds".formatted(known.length, values.length);
    return mean + spread + share;
  }
}
