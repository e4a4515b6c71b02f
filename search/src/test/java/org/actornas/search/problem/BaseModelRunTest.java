package org.actornas.search.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.CodeVersion;
import org.actornas.search.SmallRuns;
import org.actornas.search.config.BaseKeys;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.evidence.RunModel;
import org.actornas.search.evidence.RunReport;
import org.actornas.search.lifecycle.LifeCycle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class BaseModelRunTest {

  @Test
  void a_model_travels_in_the_snapshot_and_trains_on_without_its_first_run(@TempDir Path folder)
      throws Exception {
    Path first =
        SmallRuns.run(
            folder,
            "random",
            "finals.budget=1",
            "finals.minibatches=60",
            "finals.candidates=1",
            "from-scratch.optimizer=adamw",
            "from-scratch.learning-rate.initial=20.0");
    double before = RunModel.read(first).value();
    Path best = RunFile.BEST.in(first);
    RecurrentCell cell =
        ArchitectureText.parse(Files.readString(RunFile.BEST_ARCHITECTURE.in(first)))
            .architecture();
    Path node = folder.resolve("node");
    Path texts = RunFile.TEXT.in(node);
    CodeVersion sent =
        SavedSnapshot.unpackedIn(texts, SentText.archive(BaseModel.files(best), Optional.empty()));
    ResolvedConfig config =
        BaseKeys.with(
                LifeCycle.stored(first),
                Optional.of(best),
                new ArchitectureJson(cell, NodeForm.HIGHWAY))
            .with(SentText.KEY, sent.text())
            .with("nas.run.id", "second")
            .on(2);
    assertThat(RunModel.hasBase(first)).isFalse();
    Disk.deleteAll(first);

    assertThatThrownBy(() -> config.settings().problem().load())
        .hasMessageContaining("nas.run.base");
    assertThat(SentText.isNeeded(texts, config.settings())).isTrue();
    assertThat(SentText.readFrom(texts, config.settings()).problem().load().corpus()).isPresent();

    Path second = SmallRuns.search(SentText.orOfRun(config, node));

    assertThat(RunModel.read(second).value()).isLessThan(before);
    SearchConfig onNode = SentText.readFrom(texts, config.settings());
    assertThat(onNode.withBase(RunFile.BEST.in(second)).problem().load().hash())
        .as("a node with another model is rejected")
        .isNotEqualTo(onNode.problem().load().hash());
    RunReport report =
        RunReport.write(
            second, List.of(second), Runs.PLANS, MeasureSettings.DEFAULT, warning -> {});
    assertThat(report.summary()).contains("began at " + Objective.PERPLEXITY.text(before));
    assertThat(report.page()).content().contains("Trained models", "second");
  }
}
