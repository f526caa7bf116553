package io.setkeeper.status.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class LastRehearsalJsonTest {
  private static final String FIELDS =
      """
      "finished":"2027-01-05T12:00:00.500Z","result":"failed","failed":["crash"],"notPossible":[],"upgradedTo":null\
      """;

  private static Optional<LastRehearsal> read(int format) {
    ObjectNode lease = Json.object();
    Json.with(lease, "metadata", "annotations")
        .put(Annotations.LAST_REHEARSAL, "{%s,\"format\":%d}".formatted(FIELDS, format));
    return LastRehearsal.in(lease);
  }

  @Test
  void theReleasedFormatIsReadAndPrinted() {
    assertThat(read(1).orElseThrow().json()).hasToString("{" + FIELDS + "}");
  }

  @Test
  void aLaterFormatIsIgnored() {
    assertThat(read(2)).isEmpty();
  }
}
