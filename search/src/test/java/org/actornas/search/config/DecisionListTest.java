package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigUtil;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.SearchSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionListTest {
  @TempDir Path folder;

  /** Also checks that a resumed search and a cluster have the same space. */
  private SearchSpace space(String decisions) throws Exception {
    ResolvedConfig config = Configs.withDecisions(folder, decisions);
    assertThat(config.notes()).isEmpty();
    assertThat(Configs.everywhere(folder, config))
        .extracting(SearchConfig::space)
        .containsOnly(config.settings().space());
    return config.settings().space();
  }

  private Set<String> architectures(String decisions) throws Exception {
    return Configs.architectures(space(decisions));
  }

  @Test
  void a_name_is_any_text() throws Exception {
    for (String name :
        List.of(
            "model.lr",
            "a/b",
            "blocks[0]",
            "learning rate",
            "学习率",
            "_1",
            "a\nb",
            "x".repeat(1000))) {
      String quoted = ConfigUtil.quoteString(name);
      SearchSpace space =
          space(
              "{ name = %s, choices = [1, 2] }\n{ name = y, choices = [3], when { %s = 2 } }"
                  .formatted(quoted, quoted));

      assertThat(space.json(space.architecture(new int[] {1, 0})))
          .isEqualTo("{" + quoted + ":2,\"y\":3}");
    }
  }

  @Test
  void a_condition_may_spell_a_dotted_name_without_quotes() throws Exception {
    assertThat(
            architectures(
                """
                { name = opt, choices = [a] }
                { name = opt.name, choices = [sgd, adam] }
                { name = opt.beta, choices = [0.9], when { opt.name = adam } }
                """))
        .containsOnly("{opt:a,opt.name:sgd}", "{opt:a,opt.name:adam,opt.beta:0.9}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          null => 0
          1 => 1
          1.00 => 2
          "1" => 3
          [[64, 32]] => 4
          [64, 32] => 4
          { b = 2, a = 1 } => 5
          2 => 6
          [] => 7
          """)
  void a_condition_may_name_any_value(String wanted, int index) throws Exception {
    SearchSpace space =
        space(
            """
            { name = x, choices = [null, 1, 1.0, "1", [64, 32], { a = 1, b = 2 }, 2.0, []] }
            { name = y, choices = [1], when { x = %s } }
            """
                .formatted(wanted));

    assertThat(space.decisions().get(1).conditions())
        .containsExactly(new SearchSpace.Condition(0, Set.of(index)));
  }

  @Test
  void a_name_has_other_choices_under_other_conditions() throws Exception {
    SearchSpace space =
        space(
            """
            { name = warmup, choices = [5], when { lr = [0.1, 1e-3] } }
            { name = lr, choices = [0.1, 0.2], when { opt = sgd } }
            { name = lr, choices = [1e-3, 1e-4], when { opt = adam } }
            { name = opt, choices = [sgd, adam, none] }
            """);

    assertThat(Configs.architectures(space))
        .containsOnly(
            "{opt:sgd,lr:0.1,warmup:5}",
            "{opt:sgd,lr:0.2}",
            "{opt:adam,lr:1e-3,warmup:5}",
            "{opt:adam,lr:1e-4}",
            "{opt:none}");
    assertThat(space.names()).containsExactly("opt", "lr", "warmup");
    assertThat(IntStream.range(0, space.size()).mapToObj(space::label))
        .containsExactly(
            "opt", "lr (opt = sgd)", "lr (opt = adam)", "warmup (lr = 0.1)", "warmup (lr = 1e-3)");
  }

  @Test
  void a_decision_with_alternatives_is_active_once_if_any_of_them_holds() throws Exception {
    assertThat(
            architectures(
                """
                { name = a, choices = [0, 1] }
                { name = b, choices = [0, 1], when { a = 1 } }
                { name = c, choices = [0, 1] }
                { name = x, choices = [7], when = [{ b = 1 }, { c = 1 }, { a = 1, c = 1 }] }
                """))
        .containsOnly(
            "{a:0,c:0}",
            "{a:0,c:1,x:7}",
            "{a:1,b:0,c:0}",
            "{a:1,b:0,c:1,x:7}",
            "{a:1,b:1,c:0,x:7}",
            "{a:1,b:1,c:1,x:7}");
  }

  @Test
  void conditions_that_contradict_each_other_get_a_warning() throws Exception {
    String decisions =
        """
        { name = a, choices = [0, 1] }
        { name = b, choices = [0, 1], when { a = 1 } }
        { name = x, choices = [7], when { a = 0, b = 1 } }
        """;

    assertThat(Configs.withDecisions(folder, decisions).notes())
        .singleElement()
        .asString()
        .contains("'x' is never active");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          { name = x, choices = [0.001, 1e-3] } => has the choice 1e-3 twice
          { name = x, choices = [[1], [1]] } => has the choice [1] twice
          { name = x, min = 1 } => its max is missing: expected a number
          { name = x, min = 9, max = 8 } => a min that is not above max
          { name = x, min = 0, max = 8, log = true } => needs a min above 0
          { name = x, min = 1, max = 8, log = 10 } => its log is 10
          { name = x, min = 1, max = 8, step = 0 } => its step is 0
          { name = x, min = 0, max = 4294967295 } => at most 2,000,000,000 values
          { name = x, min = 1, max = 8, choices = [1] } => has choices and a range
          { name = x, choices { low = 1, high = 8 } } => a range is written as
          { name = x, choices = null } => has 0 choices
          { name = x, choice = [1] } => did you mean choices
          { name = 'x', choices = [1] } => straight double quotes, "x"
          { name = a, choices = [3] } => both can be active at once
          { name = x, choices = [1], when { x = 1 } } => 'x' depends on itself
          { name = x, choices = [1], when { y = 1 } }, { name = y, choices = [1], when { x = 1 } } => 'y' depends on itself through 'x'
          { name = x, choices = [1], when { a { low = 2 } } } => Name a part of a range as
          { name = x, choices = [1], when = "a > 1" } => its 'when' should be like
          """)
  void a_wrong_decision_is_rejected_with_its_line(String decision, String mistake) {
    assertThatThrownBy(
            () -> Configs.withDecisions(folder, "{ name = a, choices = [1, 2] }\n" + decision))
        .hasMessageContainingAll("the decision in line 5 is wrong", mistake);
  }
}
