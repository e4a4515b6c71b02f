package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrittenCostTest {
  private static final String DECISIONS =
      """
      { name = depth, min = 1, max = 3 }
      { name = "body.0", choices = [a, b], when = { depth = 2 } }
      { name = "body.0", choices = [b, c], when = { depth = 3 } }
      { name = in, choices = [[0], [0, 1]] }
      { name = lr, min = 0.0, max = 1.0 }
      """;
  private static final String TABLE =
      """
      estimate = [
        { value = 1 }
        { value = 10, when = { "body.0" = [a, b] } }
        { value = 100, when = [{ depth = [2, 3] }, { in = [[0, 1]] }] }
        { value = 1000, when = { body.0 = c, in = [0] } }
      ]""";

  @TempDir private Path folder;

  private ResolvedConfig config(String keys) throws Exception {
    return Configs.file(
            folder,
            Configs.text(DECISIONS, "[sh]")
                + "nas.constraints = [{ name = flops, max = 0, "
                + keys
                + " }]")
        .resolve();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "depth = 1, in = [0] | 1",
        "depth = 1, in = [0, 1] | 101",
        "depth = 2, body.0 = b, in = [0, 1] | 111",
        "depth = 3, body.0 = b, in = [0] | 111",
        "depth = 3, body.0 = c, in = [0] | 1101"
      })
  void each_term_whose_conditions_hold_counts_once(String choices, double cost) throws Exception {
    for (SearchConfig settings : Configs.everywhere(folder, config(TABLE))) {
      var excess = settings.goals().steering(settings.space()).get(0).violation(Map.of());
      assertThat(excess.applyAsDouble(settings.architecture("{ lr = 0.5, " + choices + " }")))
          .isEqualTo(cost);
    }
  }

  @Test
  void the_identity_has_whether_a_bound_steers_but_not_its_table() throws Exception {
    ResolvedConfig first = config(TABLE);
    ResolvedConfig other = config("estimate = [{ value = 2 }]");

    assertThat(other.settings().searchOf("")).isEqualTo(first.settings().searchOf(""));
    assertThat(other.agreesWith(first, "nas.constraints")).isTrue();
    assertThat(config("").agreesWith(first, "nas.constraints")).isFalse();
    assertThat(config("steer = true").settings().goals().steeringNames()).containsExactly("flops");
    assertThat(config("steer = false, " + TABLE).settings().goals().steeringNames()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "steer = 1 | expected steer = true or steer = false",
        "estimate = 5 | expected an estimate such as",
        "estimate = [{ value = 1 }, { value = x }] | term 2 of the estimate of flops is wrong",
        "estimate = [7] | expected a term such as",
        "estimate = [{ value = 1, when = { dept = 1 } }] | which is no decision",
        "estimate = [{ value = 1, when = { body.0 = d } }] | none of the choices",
        "estimate = [{ value = 1, when = { lr = { max = 0.123 } } }] | divides a bin"
      })
  void a_mistake_is_named_with_its_place(String keys, String message) {
    assertThatThrownBy(() -> config(keys))
        .hasMessageContaining(message)
        .hasMessageContaining("s.conf:");
  }
}
