package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts are those that stored checkpoints contain. */
class ValueTextTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          []                                       | []
          [python3, train.py, --lr, "a b", ""]     | [python3,"train.py","--lr","a b",""]
          [1.0, 1e-5, 0.10, 10000000000, true]     | [1,1.0E-5,0.1,10000000000,true]
          [False, "null", "1x", include_x, a-b, é] | [False,"null","1x","include_x",a-b,é]
          [{ name = a, choices = [1] }, {}]        | [choices=[1],name=a,{}]
          [{ when { a = [1], "b.c" = x } }]        | [when{a=[1],"b.c"=x}]
          [{ a = 1, 10 = 2, 9 = 3, B = 4 }]        | ["9"=3,"10"=2,B=4,a=1]
          """)
  void a_value_has_the_text_that_checkpoints_have_stored(String written, String stored) {
    assertThat(ValueText.of(ConfigFactory.parseString("value = " + written).getValue("value")))
        .isEqualTo(stored);
  }
}
