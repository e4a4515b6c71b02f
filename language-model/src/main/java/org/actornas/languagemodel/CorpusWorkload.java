package org.actornas.languagemodel;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.TextFiles;
import org.actornas.text.corpus.Corpus;
import org.actornas.worker.engine.Workload;

/** The work of a search whose cells learn from a corpus. */
public abstract class CorpusWorkload implements Workload {
  private final Corpus text;
  private final CorpusFacts facts;

  protected CorpusWorkload(Corpus text) {
    this.text = text;
    this.facts = text.facts();
  }

  public Corpus text() {
    return text;
  }

  @Override
  public Optional<CorpusFacts> corpus() {
    return Optional.of(facts);
  }

  @Override
  public List<Diagnostic> diagnostics() {
    return text.diagnostics();
  }

  @Override
  public TextFiles files() {
    return text.files();
  }

  @Override
  public void log() {
    ConfiguredCorpus.log(text);
  }

  @Override
  public void logLoaded() {
    ConfiguredCorpus.logLoaded(text);
  }
}
