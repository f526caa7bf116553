package io.setkeeper.status.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class SetBackupsTest {
  private static final String TOPOLOGY =
      """
      , "topology": {"cluster": "shop", "shards": [], "changes": []}
      """;

  @Test
  void untilANewProcessKnowsTheShardsOnlyARecentReportNamesThem() {
    ObjectNode successor = pod(1_798_500_000, "");

    assertThat(SetBackups.topology(List.of(successor, pod(1_798_499_970, TOPOLOGY)))).isPresent();
    assertThat(SetBackups.topology(List.of(successor, pod(1_798_400_000, TOPOLOGY)))).isEmpty();
  }

  private static ObjectNode pod(long at, String more) {
    ObjectNode pod = Json.object();
    Json.with(pod, "metadata", "annotations")
        .put(
            Annotations.BACKUP_REPORT,
            "{\"at\": %d, \"windows\": [], \"trouble\": \"\"%s}".formatted(at, more));
    return pod;
  }
}
