package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.actornas.checkpoint.Identity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchConfigTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.seed=2",
        "run.strategy=enas",
        "search-space.nodes=11",
        "model.hidden-size=65",
        "regularization.l2=2e-7",
        "search.controller-steps=16",
        "search.learning-rate.initial=9",
        "search.minibatches-per-lease=31",
        "policy.learning-rate=1e-3",
        "memory-buffer.capacity=9999",
        "reconstruction.loss=nll",
        "evaluation.split-streams=64",
        "policy.steps-per-update=3",
        "weights.momentum=several-workers",
        "weights.staleness-exponent=1"
      })
  void a_setting_that_determines_the_course_of_a_search_identifies_it(String assignment)
      throws Exception {
    assertThat(changes(assignment))
        .startsWith("nas." + assignment.split("=")[0] + " has changed from ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.id=other",
        "run.directory=elsewhere",
        "corpus.path=/moved",
        "workers.count=7",
        "workers.train-at-once=1",
        "workers.lease-timeout=90 s",
        "tensorflow.intra-op-threads=2",
        "log.console-level=warn",
        "search.epochs=16",
        "from-scratch.epochs=3",
        "finals.budget=0",
        "study.permutations=99",
        "cluster.name=n",
        "search.learning-rate.initial=10"
      })
  void a_setting_that_may_change_in_a_resumed_run_does_not_identify_it(String assignment)
      throws Exception {
    assertThat(changes(assignment))
        .matches(text -> text.isEmpty() || text.startsWith("the finals' nas.from-scratch."));
  }

  @Test
  void the_number_of_epochs_is_shown_with_the_settings_of_a_search_but_does_not_identify_it()
      throws Exception {
    SearchConfig config = settings("search.epochs=7", "from-scratch.epochs=8");

    assertThat(config.searchSettings())
        .containsEntry("nas.search.epochs", "7")
        .doesNotContainKey("nas.from-scratch.epochs");
    assertThat(config.searchOf("text").settings()).doesNotContainKey("nas.search.epochs");
  }

  @Test
  void a_search_that_trains_each_cell_from_scratch_is_identified_by_all_settings_of_the_training()
      throws Exception {
    String kind = "evaluation.kind=scratch";

    assertThat(
            Identity.changes(
                settings(kind, "from-scratch.epochs=8").searchOf("text").settings(),
                settings(kind, "from-scratch.epochs=9").searchOf("text").settings()))
        .isEqualTo("nas.from-scratch.epochs has changed from 8 to 9");
  }

  @Test
  void architectures_are_stopped_early_only_if_each_step_has_one() {
    assertThatCode(() -> settings("evaluation.compare-from-step=3")).doesNotThrowAnyException();
    assertThatThrownBy(
            () -> settings("evaluation.compare-from-step=3", "policy.architectures-per-step=2"))
        .hasMessageContaining("expected 0 with nas.policy.architectures-per-step = 2");
  }

  @Test
  void a_training_is_identified_by_its_own_settings_without_its_limits() throws Exception {
    SearchConfig before = settings("run.seed=1");

    assertThatCode(
            () ->
                before
                    .trainingOf("text")
                    .requireSame(
                        settings("search.epochs=3", "from-scratch.epochs=2").trainingOf("text")))
        .doesNotThrowAnyException();
    assertThatThrownBy(
            () ->
                before
                    .trainingOf("text")
                    .requireSame(settings("from-scratch.dropout.input=0.25").trainingOf("text")))
        .hasMessageContaining("nas.from-scratch.dropout.input has changed from 0.1 to 0.25");
  }

  private static String changes(String assignment) throws InvalidConfigException {
    return Identity.changes(
        settings("run.seed=1").searchOf("text").settings(),
        settings(assignment).searchOf("text").settings());
  }

  private static SearchConfig settings(String... assignments) throws InvalidConfigException {
    ConfigSources sources = new ConfigSources().assignment("run.recipe=fixed");
    List.of(assignments).forEach(sources::assignment);
    return sources.resolve().settings();
  }
}
