package org.actornas.search.warmstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WiderSpaceTest {
  private static SearchSpace space(String x) throws InvalidConfigException {
    return new ConfigSources()
        .assignment("evaluation.kind=java")
        .assignment("search-space.decisions=[{name=x," + x + "}]")
        .resolve()
        .settings()
        .space();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          choices=[a,b]      | choices=[c,b,a]                                | true
          choices=[a,b]      | choices=[a,c]                                  | false
          choices=[1,2]      | choices=[1.0,2.0,3.0]                          | false
          choices=[0,0.5]    | min=0.0,max=1.0                                | true
          min=1,max=3        | choices=[1,2,3,8]                              | true
          min=0.1,max=1.0    | min=0.001,max=2.0,log=true                     | true
          min=0.1,max=1.0    | min=0.0,max=0.999999                           | false
          min=0.99,max=0.999 | min=0.9,max=0.9999                             | true
          min=0.99999,max=1  | min=0.9,max=1                                  | false
          min=0.0,max=1.0    | min=0.0,max=2.0,step=0.1                       | false
          min=4,max=8,step=4 | min=2,max=16,step=2                            | true
          min=4,max=8,step=2 | min=0,max=16,step=4                            | false
          choices=[a]        | choices=[a,b]},{name=y,choices=[1],when={x=b}  | true
          choices=[a]        | choices=[a,b]},{name=y,choices=[1]             | false
          """)
  void a_space_is_wider_if_it_has_each_architecture(String earlier, String now, boolean isWider)
      throws Exception {
    assertThat(new WiderSpace(space(earlier), space(now)).loss(List.of()).isEmpty())
        .isEqualTo(isWider);
  }
}
