package org.actornas.runs.plan;

import java.util.List;
import org.actornas.protocol.work.Report;

/**
 * One way to train a candidate in the finals. It settles what shared weights cannot rank.
 *
 * @param number sets it apart from the other variants of a search
 * @param decisions how many of the candidate's first decisions are trained
 * @param settings the values that replace those of the configuration. The yardstick tries them too
 */
public record Variant(int number, int decisions, List<Report.NamedNumber> settings) {
  public Variant {
    settings = List.copyOf(settings);
  }
}
