package io.setkeeper.restore.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class RestoreStateTest {
  private static final String STORED =
      """
      {"id":"a1","mode":"NEW_SET","sourceNamespace":"shop","source":"statefulset/db",\
      "namespace":"mine","time":"2026-12-17T14:03:00Z","command":["restore","--to","latest"],\
      "objects":[],"details":{"credentials":"","pods":"db-0","sets":"db"}}\
      """;

  private static Optional<RestoreState> read(String json) {
    ObjectNode map = Meta.create("v1", "ConfigMap", "mine", "setkeeper-restore-a1");
    Json.with(map, "metadata", "labels").put("setkeeper.io/restore-state", "1");
    Json.with(map, "data").put("restore.json", json);
    return RestoreState.of(map);
  }

  @Test
  void theReleasedFormatIsReadAndWritten() {
    assertThat(Json.text(read(STORED).orElseThrow().toConfigMap("mine"), "data", "restore.json"))
        .isEqualTo(STORED);
  }

  @Test
  void aFieldOfALaterVersionIsIgnored() {
    assertThat(read(STORED.replace("\"id\"", "\"later\":1,\"id\""))).isEqualTo(read(STORED));
  }

  @Test
  void aDamagedStateIsNoRestore() {
    assertThat(
            List.of(
                "",
                "null",
                "{}",
                "[",
                STORED.replace("NEW_SET", "X"),
                STORED.replace("2026-", "x")))
        .allMatch(it -> read(it).isEmpty());
  }
}
