package io.setkeeper.manifests.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScalarsTest {
  @Test
  void aTextAsLongAsACertificateIsWritten() {
    String text = "a".repeat(100_000);
    assertThat(Scalars.text(text)).isEqualTo(text);
  }

  @Test
  void aColonNeedsQuotesAtTheEnd() {
    assertThat(Scalars.text("mongo:8.0")).isEqualTo("mongo:8.0");
    assertThat(Scalars.text("mongo:")).isEqualTo("\"mongo:\"");
  }
}
