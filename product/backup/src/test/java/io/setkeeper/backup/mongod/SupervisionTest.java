package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SupervisionTest {
  @Test
  void aLongCommandRepeatsItsStep() {
    List<String> lines = new ArrayList<>();
    Supervision supervision = new Supervision(lines::add, Duration.ofHours(1), Duration.ZERO);

    supervision.tellSometimes(() -> "Checking shop.orders");
    supervision.repeatSometimes();

    assertThat(lines).containsExactly("Checking shop.orders", "Checking shop.orders");
  }
}
