package org.actornas.deploy.recurrent;

import org.actornas.controller.search.SearchSettings;
import org.actornas.deploy.folder.Presentation;
import org.actornas.deploy.folder.Problem;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;

/** Finds the cell with the lowest perplexity in a language model whose weights all cells share. */
public record RecurrentProblem(LanguageModelSettings model, SearchSettings schedule)
    implements Problem {
  public static final Objective PERPLEXITY = new Objective("perplexity", Objective.Goal.MIN, 2);

  @Override
  public SearchSpace space() {
    return model.cells().space();
  }

  @Override
  public Objectives objectives() {
    return new Objectives(PERPLEXITY, Objectives.Span.STAGE);
  }

  @Override
  public String json(Architecture architecture) {
    return model.cells().json(architecture);
  }

  @Override
  public Presentation presentation() {
    return new LanguageModelPresentation(model);
  }
}
