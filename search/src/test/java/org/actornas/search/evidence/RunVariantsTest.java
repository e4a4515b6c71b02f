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

class RunVariantsTest {
  /** Each run is a list of assignments, separated by spaces. */
  private static List<RunVariant> of(String... runs) throws InvalidConfigException {
    List<RunVariants.Settings> settings = new ArrayList<>();
    for (String run : runs) {
      ConfigSources sources = new ConfigSources();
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

  @Test
  void a_key_of_the_results_makes_a_variant_across_seeds() throws Exception {
    assertThat(of("run.seed=1 policy.temperature=1", "run.seed=2 policy.temperature=2"))
        .extracting(RunVariant::naming)
        .containsOnly(List.of("policy.temperature"));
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
