package io.setkeeper.manifests.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.PauseWritesSetting;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class SpareMemberTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          1 | {}                         | false | true
          2 | {}                         | false | true
          3 | {}                         | true  | true
          4 | {}                         | true  | true
          2 | {'votes': 0}               | true  | true
          3 | {'votes': 0}               | true  | true
          2 | {'delay': 60}              | false | true
          3 | {'delay': 60}              | false | true
          4 | {'delay': 60}              | true  | true
          3 | {'delay': 60, 'votes': 1}  | true  | true
          2 | {'delay': 60, 'votes': 1}  | false | false
          3 | {'arbiter': true}          | false | true
          4 | {'arbiter': true}          | true  | true
          5 | {'arbiter': true}          | true  | true
          """)
  void aBaseBackupNeedsASpareMemberOrMayPauseTheWrites(
      int replicas, String last, boolean isPossible, boolean isPossibleWithPause) {
    ObjectNode set =
        Json.parse(
            """
            {"metadata": {"name": "db"}, "spec": {"replicas": %d, "template": {"spec": {"containers": [
              {"name": "backup", "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/db"}]}]}}}}
            """
                .formatted(replicas));
    Json.with(set, "metadata", "annotations")
        .put(Annotations.MEMBER + (replicas - 1), last.replace('\'', '"'));
    assertThat(SpareMember.missingIn(set).isEmpty()).isEqualTo(isPossible);

    set.withArray("/spec/template/spec/containers/0/env")
        .addObject()
        .put("name", PauseWritesSetting.VARIABLE)
        .put("value", "true");
    assertThat(SpareMember.missingIn(set).isEmpty()).isEqualTo(isPossibleWithPause);
  }
}
