package org.actornas.search;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.recurrent.CellPresentation;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.Presentation;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.search.config.SearchConfig;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/** Finds the architecture with the highest reward from a program. */
class ProgramProblem implements Problem {
  private final SearchConfig config;
  private final String program;
  private final List<String> identity;

  /**
   * @param program names the program for users
   * @param identity the keys that determine the rewards, besides the kind
   */
  ProgramProblem(SearchConfig config, String program, String... identity) {
    this.config = config;
    this.program = program;
    this.identity =
        Stream.concat(
                Stream.of(
                    "nas.evaluation.kind",
                    "nas.objectives",
                    "nas.constraints",
                    "nas.evaluation.score"),
                Stream.of(identity))
            .toList();
  }

  @Override
  public SearchSpace space() {
    return config.writtenSpace();
  }

  @Override
  public Objectives objectives() {
    return config.goals().over(Objectives.REWARD);
  }

  @Override
  public SearchSettings schedule() {
    return config.search().byProgram();
  }

  @Override
  public Map<String, String> identity() {
    return config.settings(identity);
  }

  @Override
  public String json(Architecture architecture) {
    return config.searchesCells()
        ? config.model().cells().json(architecture)
        : space().json(architecture);
  }

  @Override
  public Workload load() throws SearchFailedException {
    return ProgramWorkload.of(config);
  }

  @Override
  public Presentation presentation() {
    Optional<String> program = Optional.of(this.program);
    return config.searchesCells()
        ? new CellPresentation(config.model().cells(), program)
        : new Presentation() {
          @Override
          public Optional<String> program() {
            return program;
          }
        };
  }

  @Override
  public CodeVersion code() {
    return config.shipping().version();
  }
}
