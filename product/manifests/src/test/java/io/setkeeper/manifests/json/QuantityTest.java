package io.setkeeper.manifests.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantityTest {
  @ParameterizedTest
  @CsvSource({
    "200Gi, 214748364800",
    "1.5Ki, 1536",
    "200G, 200000000000",
    "1e3, 1000",
    "2E, 2000000000000000000",
    "1500m, 2",
    "7, 7"
  })
  void anAmountIsReadAsKubernetesReadsIt(String text, long bytes) {
    assertThat(Quantity.parse(text)).hasValue(new Quantity(text, bytes));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Gi", "200 Gi", "200GB", "-1Gi", "200gi", "9Ei"})
  void whatIsNoAmountIsNotGuessed(String text) {
    assertThat(Quantity.parse(text)).isEmpty();
  }

  @Test
  void bytesAreRoundedForAPerson() {
    assertThat(Quantity.of(214_748_364_800L)).hasToString("200Gi");
    assertThat(Quantity.of(1_600_000_000L)).hasToString("1.5Gi");
    assertThat(Quantity.of(17)).hasToString("17");
  }
}
