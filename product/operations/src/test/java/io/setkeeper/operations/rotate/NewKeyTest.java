package io.setkeeper.operations.rotate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewKeyTest {
  private static final String KEY = "bWVtYmVycyBrbm93IGVhY2ggb3RoZXI+Lw==";

  @TempDir private Path folder = Path.of("");

  private String read(String text) throws IOException {
    return NewKey.read(Files.writeString(folder.resolve("key"), text));
  }

  @Test
  void aRandomKeyIsNeverTheSameAndIsAccepted() throws IOException {
    String key = NewKey.random();

    assertThat(read(key)).isEqualTo(key).isNotEqualTo(NewKey.random());
  }

  @Test
  void theLinesOfAKeyBelongTogether() throws IOException {
    assertThat(read(KEY.substring(0, 8) + "\n" + KEY.substring(8) + "\n")).isEqualTo(KEY);
  }

  @ParameterizedTest
  @CsvSource({
    "c2hvcnQ=, has 8 characters",
    "'- bWVtYmVycw==\n- b3RoZXI=', must have one key",
    "it is a secret!, must have one key"
  })
  void aFileThatNoMongodShouldHaveIsNamed(String text, String why) {
    assertThatThrownBy(() -> read(text.replace("\\n", "\n")))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining(folder.resolve("key").toString())
        .hasMessageContaining(why)
        .hasMessageContaining("openssl rand");
  }
}
