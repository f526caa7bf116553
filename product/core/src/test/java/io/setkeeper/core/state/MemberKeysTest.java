package io.setkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberKeysTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "- b2xk\n- bmV3\n",
        "- \"b2xk\"\n- 'bmV3'",
        "# both\n---\n-   b2\n    xk # old\n- bmV3",
        "[b2xk, bmV3]"
      })
  void severalKeysAreAList(String text) {
    assertThat(MemberKeys.parse(text).keys()).containsExactly("b2xk", "bmV3");
  }

  @Test
  void blanksInAKeyDoNotCount() {
    assertThat(MemberKeys.parse("b2 xk\nbmV3\n").keys()).containsExactly("b2xkbmV3");
  }

  @Test
  void aFileThatBeginsWithAKeyInQuotesHasOnlyThatOne() {
    assertThat(MemberKeys.parse("'b2\n xk'\n\n'bmV3'").keys()).containsExactly("b2xk");
  }

  @Test
  void aFileIsReadAsItWasWritten() {
    MemberKeys one = MemberKeys.of("b2xk+/==");
    MemberKeys two = new MemberKeys(List.of("b2xk+/==", "/bmV3="));

    assertThat(MemberKeys.parse(one.text())).isEqualTo(one);
    assertThat(MemberKeys.parse(two.text())).isEqualTo(two);
  }

  @Test
  void keysAreNotPrinted() {
    assertThat(MemberKeys.of("b2xk")).asString().doesNotContain("b2xk");
  }
}
