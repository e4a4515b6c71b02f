package org.actornas.search.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.analysis.evidence.RunVariant;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunVariantsTest {
  /** Each run is a list of assignments, separated by spaces. */
  private static List<RunVariant> of(String... runs) throws InvalidConfigException {
    List<RunVariants.Settings> settings = new ArrayList<>();
    for (String run : runs) {
      ConfigSources sources = new ConfigSources().assignment("run.recipe=fixed");
      List.of(run.split(" ")).forEach(sources::assignment);
      SearchConfig config = sources.resolve().settings();
      settings.add(RunVariants.Settings.of(config.run().strategyName(), config));
    }
    return RunVariants.of(settings);
  }

  @Test
  void seeds_from_other_machines_are_one_variant() throws Exception {
    assertThat(of("run.seed=1 workers.count=1 run.id=a", "run.seed=2 workers.count=4 run.id=b"))
        .containsOnly(RunVariant.NONE);
  }

  @Test
  void any_key_makes_a_variant_if_one_seed_has_run_with_both_values() throws Exception {
    assertThat(of("workers.count=1", "workers.count=4", "run.seed=2 workers.count=4"))
        .extracting(one -> one.settings().get("workers.count"))
        .containsExactly("1", "4", "4");
  }

  @ParameterizedTest
  @CsvSource({
    "policy.temperature, 2, fixed",
    "run.warm-start, runs/old, fixed",
    "from-scratch.adamw.warm-up, 7, one-stage"
  })
  void a_key_of_the_results_makes_a_variant_across_seeds(String key, String value, String recipe)
      throws Exception {
    String run = "corpus.tokens=subwords run.recipe=" + recipe;

    assertThat(of(run, run + " run.seed=2 " + key + "=" + value))
        .extracting(RunVariant::naming)
        .containsOnly(List.of(key));
  }

  @Test
  void a_variant_is_named_after_the_key_that_determines_its_results() throws Exception {
    assertThat(of("search.controller-steps=7 checkpoint.interval=1s", "search.controller-steps=9"))
        .extracting(RunVariant::naming)
        .containsOnly(List.of("search.controller-steps"));
  }

  @Test
  void keys_that_change_together_are_named_by_one() throws Exception {
    List<RunVariant> variants = of("run.recipe=fixed", "run.recipe=bounded");

    assertThat(variants.get(0).naming()).containsExactly("run.recipe");
    assertThat(variants.get(0).settings()).hasSizeGreaterThan(1);
  }

  @Test
  void a_difference_between_strategies_is_listed_but_names_nothing() throws Exception {
    assertThat(
            of(
                "run.strategy=random model.bptt-steps=7 policy.temperature=1",
                "run.strategy=enas model.bptt-steps=9"))
        .containsExactly(
            new RunVariant(Map.of("model.bptt-steps", "7"), List.of()),
            new RunVariant(Map.of("model.bptt-steps", "9"), List.of()));
  }
}
