package org.actornas.runs;

import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.WorkPlan;

/**
 * What a search looks for. It is chosen once, from {@code evaluation.kind}. It comes from the
 * configuration alone, so a reader of runs needs neither its data nor its program.
 */
public interface ProblemDefinition extends WorkPlan {
  SearchSpace space();

  Objectives objectives();

  /** The first choices of an architecture that is usually good. A policy begins near them. */
  default Optional<Architecture> prior() {
    return Optional.empty();
  }

  /** The epochs, and what each of them does. */
  SearchSettings schedule();

  /**
   * What decides the value of an architecture, by name. Runs that differ in it are not compared.
   */
  default Map<String, String> identity() {
    return Map.of();
  }

  /** The content of {@code architecture.json}. */
  default String json(Architecture architecture) {
    return space().json(architecture);
  }

  /** Only a problem whose work follows from the size of a text needs this. */
  default WorkPlan workOn(CorpusFacts text) {
    return this;
  }

  default Presentation presentation() {
    return new Presentation() {};
  }

  /** The code that the user has submitted to a cluster. */
  default CodeVersion code() {
    return CodeVersion.of("");
  }
}
