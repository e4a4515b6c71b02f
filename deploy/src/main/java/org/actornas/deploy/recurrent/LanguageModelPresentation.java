package org.actornas.deploy.recurrent;

import java.util.HashMap;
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

  @Override
  public Map<String, String> words() {
    Map<String, String> words = new HashMap<>(super.words());
    words.put("label", "ppl");
    words.put("best", "best ppl on the whole split");
    words.put("in_controller", " on one minibatch");
    words.put("in_derivation", " on the whole validation split");
    words.put(
        "list_note",
        "mean ppl: mean perplexity of the last epoch's cells, each on one minibatch. best ppl: the"
            + " best candidate on the whole validation split.");
    words.put(
        "curves_note",
        "Perplexity of the cells of each epoch, each on one minibatch. Lower is better.");
    words.put("mean_note", "Each cell was evaluated on one minibatch. Lower is better.");
    words.put(
        "best_note",
        "The best cell may have had an easy minibatch, so compare the trend, not single points.");
    words.put("reward_note", "About 80 divided by the perplexity.");
    words.put(
        "order_note",
        "Cells of the stage controller were evaluated on one minibatch each, candidates of the stage"
            + " derivation on the whole validation split, and those of the stage retraining after"
            + " training from scratch. Perplexities are comparable only within a stage and an epoch,"
            + " so the final candidates rank first, and then the cells of each epoch, the latest"
            + " first.");
    return words;
  }
}
