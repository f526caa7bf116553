package io.setkeeper.authoring.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretReferencesTest {
  private final SecretReferences references =
      new SecretReferences(new Environment(Map.of("PASSWORD", " a ")), Optional.empty(), "shop");

  @Test
  void aValueLosesOnlyItsByteOrderMarkAndLineBreak(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(directory.resolve("password"), " a \r\n", StandardCharsets.UTF_16);

    assertThat(references.read("--option", file.toString())).isEqualTo(" a ");
    assertThat(references.read("--option", "env:PASSWORD")).isEqualTo(" a ");
  }

  @ParameterizedTest
  @CsvSource({"env:OTHER, not set", "secret/old/key, --context", "hunter2, no readable text file"})
  void aMissingValueIsRefused(String reference, String message) {
    assertThatThrownBy(() -> references.read("--option", reference))
        .hasMessageContainingAll("--option", message)
        .hasMessageNotContaining("hunter2");
  }
}
