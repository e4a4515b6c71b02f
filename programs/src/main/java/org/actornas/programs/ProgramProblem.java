package org.actornas.programs;

import java.util.Map;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.Presentation;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/**
 * Finds the architecture with the highest reward from a program.
 *
 * @param input returns the JSON that the program gets for an architecture
 */
public record ProgramProblem(
    ProgramSearch search,
    Function<Architecture, String> input,
    Presentation presentation,
    Loader loader)
    implements Problem {
  /** Prepares the workers' programs. */
  public interface Loader {
    Workload load() throws SearchFailedException;
  }

  @Override
  public SearchSpace space() {
    return search.space();
  }

  @Override
  public Objectives objectives() {
    return search.goals().apply(Objectives.REWARD);
  }

  @Override
  public SearchSettings schedule() {
    return search.schedule().byProgram();
  }

  @Override
  public Map<String, String> identity() {
    return search.identity().get();
  }

  @Override
  public String json(Architecture architecture) {
    return input.apply(architecture);
  }

  @Override
  public Workload load() throws SearchFailedException {
    return loader.load();
  }

  @Override
  public CodeVersion code() {
    return search.code();
  }
}
