package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.RandomSecrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyInputTest {
  private static final String KEY = "bWVtYmVycyBrbm93IGVhY2ggb3RoZXI+Lw==";

  private static String read(String text) {
    return new SecretInput("new.key", text).asKey();
  }

  @Test
  void aRandomKeyIsNeverTheSameAndIsAccepted() {
    String key = RandomSecrets.memberKey();

    assertThat(read(key)).isEqualTo(key).isNotEqualTo(RandomSecrets.memberKey());
  }

  @Test
  void theLinesOfAKeyBelongTogether() {
    assertThat(read(KEY.substring(0, 8) + "\n" + KEY.substring(8) + "\n")).isEqualTo(KEY);
  }

  @Test
  void aKeyThatIsEasyToGuessIsRefused() {
    assertThat(Reasons.blocking(() -> read("c2hvcnQ=")))
        .isEqualTo(RotationReason.KEY_LENGTH.with("new.key", 8, 32, 1024));
  }

  @ParameterizedTest
  @ValueSource(strings = {"- bWVtYmVycw==\n- b3RoZXI=", "it is a secret!", ""})
  void aFileThatNoMongodShouldHaveIsNamed(String text) {
    assertThat(Reasons.blocking(() -> read(text)))
        .isEqualTo(RotationReason.NOT_A_KEY.with("new.key"));
  }
}
