package org.actornas.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TuningTest {

  @TempDir private Path folder;

  private SearchBuilder builder(double widest) {
    return new SearchBuilder(
            (choices, steps) ->
                Evaluation.of(
                    Map.of(
                        "accuracy",
                        choices.number("x") - choices.number("lr"),
                        "size",
                        choices.number("x") + (choices.has("n") ? choices.integer("n") / 1e6 : 0))),
            Decision.real("x", 0, widest),
            Decision.real("lr", 1e-5, 1).log(),
            Decision.integer("n", 8, 32).step(8).whenBetween("x", 0.5, Double.POSITIVE_INFINITY))
        .maximize("accuracy")
        .folder(folder.resolve("run"));
  }

  private static SearchResult run(SearchBuilder builder) throws InterruptedException {
    try (Search search = builder.start()) {
      return search.await();
    }
  }

  @Test
  void a_front_survives_a_resume_in_a_wider_range() throws InterruptedException {
    String first =
        run(builder(1)
                .minimize("size")
                .atMost("size", 1.5)
                .startWith(Map.of("x", 0.75, "lr", 3e-4, "n", 24))
                .evaluations(12))
            .csv();
    SearchResult result =
        run(builder(2).evaluations(30).minimize("size").time(Duration.ofHours(1)));

    assertThat(first.lines()).hasSize(13).element(1).asString().endsWith(",0.75,0.0003,24");
    assertThat(result.csv().lines()).hasSize(31).element(1).asString().endsWith(",0.75,0.0003,24");
    assertThat(result.front())
        .hasSizeGreaterThan(8)
        .startsWith(result.best().orElseThrow())
        .allMatch(one -> one.choices().has("n") == (one.choices().number("x") >= 0.5));
    assertThat(result.front().get(0).choices().number("x")).isBetween(1.1, 1.5);
  }

  @Test
  void the_numbers_of_a_custom_strategy_are_rounded() throws InterruptedException {
    SearchResult result =
        run(
            builder(1)
                .strategy((results, space, random) -> new Choices(Map.of("x", 1 / 3.0, "lr", 0.01)))
                .atLeast("size", 0.1)
                .between("accuracy", 0, 1)
                .target(0.3)
                .evaluations(9));

    assertThat(result.ranked())
        .singleElement()
        .extracting(one -> one.choices().number("x"))
        .isEqualTo(0.333333);
  }
}
