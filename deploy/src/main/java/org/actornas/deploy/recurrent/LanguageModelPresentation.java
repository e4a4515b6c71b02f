package org.actornas.deploy.recurrent;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.actornas.deploy.folder.CorpusFacts;
import org.actornas.deploy.folder.RunSnapshot;

/** Shows cells that share the weights of a language model, and so have a perplexity and a text. */
final class LanguageModelPresentation extends CellPresentation {
  private final LanguageModelSettings model;

  LanguageModelPresentation(LanguageModelSettings model) {
    super(model.cells(), Optional.empty());
    this.model = model;
  }

  @Override
  public Optional<Yardstick> yardstick(CorpusFacts corpus) {
    return Optional.of(new Yardstick("word frequencies", corpus.unigramPerplexity()));
  }

  @Override
  public Map<String, String> facts(RunSnapshot run) {
    Map<String, String> facts = new LinkedHashMap<>();
    run.corpus()
        .ifPresent(
            text -> {
              facts.put("text", text.name());
              facts.putAll(text.shown());
            });
    facts.put("seed", Long.toString(run.plan().seed()));
    facts.put("hidden size", Integer.toString(model.hidden()));
    facts.put("cell nodes", Integer.toString(model.cells().nodes()));
    return facts;
  }
}
