package io.setkeeper.manifests.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredJsonTest {
  private static final String ONLY_TIME = "{\"at\": \"1970-01-01T00:00:00Z\", \"later\": 1}";

  record State(
      Instant at,
      int count,
      boolean done,
      String why,
      List<String> pods,
      Map<String, String> nodes,
      Optional<String> note) {}

  @Test
  void missingFieldsGetDefaultsOnlyOnRequest() {
    assertThat(StoredJson.readWithDefaults(ONLY_TIME, State.class))
        .contains(new State(Instant.EPOCH, 0, false, "", List.of(), Map.of(), Optional.empty()));
    assertThat(StoredJson.read(ONLY_TIME, State.class)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{", "[]", "{}", "{\"at\": \"noon\"}"})
  void aTextWithoutAValidTimeIsDamaged(String json) {
    assertThat(StoredJson.readWithDefaults(json, State.class)).isEmpty();
  }
}
