package org.actornas.runs;

import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.runs.plan.Variants;

/**
 * What a search looks for. It is chosen once, from {@code evaluation.kind}. It comes from the
 * configuration alone, so a reader of runs needs neither its data nor its program.
 */
public interface ProblemDefinition {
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

  /** The sizes of the tasks on a text, for the estimate of the remaining time. */
  default TaskSizes sizes(CorpusFacts corpus) {
    return TaskSizes.UNKNOWN;
  }

  /** The sizes of the tasks of a search without a text, in any unit. */
  default TaskSizes sizes() {
    return TaskSizes.UNKNOWN;
  }

  /** The finals of a search without a text; empty if it has none. */
  default Optional<FinalsPlan> finals() {
    return Optional.empty();
  }

  /** The finals of a search on a text; empty if it has none. */
  default Optional<FinalsPlan> finals(CorpusFacts corpus) {
    return Optional.empty();
  }

  /** The rules by which a search on a text trains its result. */
  default FinalStageRules finalStage(CorpusFacts corpus) {
    return Variants.NONE;
  }

  default Presentation presentation() {
    return new Presentation() {};
  }

  /** The code that the user has submitted to a cluster. */
  default CodeVersion code() {
    return CodeVersion.of("");
  }
}
