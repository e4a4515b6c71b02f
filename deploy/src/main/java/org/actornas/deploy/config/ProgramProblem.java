package org.actornas.deploy.config;

import java.util.Map;
import java.util.Optional;
import org.actornas.controller.search.SearchSettings;
import org.actornas.deploy.folder.Presentation;
import org.actornas.deploy.folder.Problem;
import org.actornas.deploy.recurrent.CellPresentation;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;

/** Finds the architecture with the highest reward from a program. */
record ProgramProblem(SearchConfig config) implements Problem {
  @Override
  public SearchSpace space() {
    return config.space();
  }

  @Override
  public Objectives objectives() {
    return Objectives.REWARD;
  }

  @Override
  public SearchSettings schedule() {
    return config.search().byProgram();
  }

  @Override
  public Map<String, String> identity() {
    return config.rewardSettings();
  }

  @Override
  public String json(Architecture architecture) {
    return config.json(architecture);
  }

  @Override
  public Presentation presentation() {
    Optional<String> program = Optional.of(config.evaluation().programText());
    return config.searchesCells()
        ? new CellPresentation(config.model().cells(), program)
        : new Presentation() {
          @Override
          public Optional<String> program() {
            return program;
          }
        };
  }
}
