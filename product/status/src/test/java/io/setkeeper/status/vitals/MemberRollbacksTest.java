package io.setkeeper.status.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.problem.DirectoryTarget;
import io.setkeeper.status.problem.RemedyCommands;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class MemberRollbacksTest {
  private static final String ROLLBACK =
      """
      {"directory": "/data/db/rollback", "rollbacks": [
        {"at": "2027-01-10T12:00:00.5Z", "lastWrite": "2027-01-10T11:58:00Z", "inserts": 500,
         "deletes": 1, "namespaces": ["shop.orders"], "hasFiles": true}]}
      """;

  @Test
  void theWarningSaysWhenHowMuchWhereAndHowToFetchTheFiles() {
    assertThat(text(ROLLBACK, 6))
        .isEqualTo(
            """
            db-0 lost writes in a failover: at 2027-01-10T12:00:00Z, it rolled back 501 writes \
            (500 inserts, 1 delete) to shop.orders, accepted until 2027-01-10T11:58:00Z
              The documents are in /data/db/rollback on its volume. Fetch them: kubectl cp \
            db-0:/data/db/rollback rollback-db-0 -c mongo -n shop --kubeconfig /srv/box/kubeconfig
              Read them: find rollback-db-0 -name '*.bson' -exec bsondump {} ';'
              Writes that were acknowledged with w: "majority" are not affected: \
            docs/operate/troubleshooting.md#writes-were-rolled-back\
            """);
  }

  @Test
  void theWarningExpiresAfterAWeek() {
    assertThat(text(ROLLBACK, 8)).isEmpty();
  }

  @Test
  void aRollbackWithoutFilesHasNoCommand() {
    assertThat(text(ROLLBACK.replace("true", "false"), 1))
        .contains("saved no documents")
        .doesNotContain("kubectl");
  }

  @Test
  void namesFromMongodStayText() {
    String odd = ROLLBACK.replace("shop.orders", "shop.a\\n\\u001b[2J").replace("/db/", "/$(a b)/");

    assertThat(text(odd, 1)).contains("to shop.a [2J,", "kubectl cp 'db-0:/data/$(a b)/rollback' ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "[1]", "{\"rollbacks\": [{\"at\": \"yesterday\"}]}"})
  void anInvalidAnnotationIsIgnored(String annotation) {
    assertThat(text(annotation, 1)).isEmpty();
  }

  private static String text(String annotation, int daysLater) {
    ObjectNode pod =
        Json.parse(
            """
            {"metadata": {"name": "db-0"},
             "spec": {"containers": [{"name": "mongo", "command": ["mongod", "--replSet=rs0"]}]}}
            """);
    Json.with(pod, "metadata", "annotations").put(Annotations.ROLLBACKS, annotation);
    Instant now = Instant.parse("2027-01-10T12:00:00Z").plus(Duration.ofDays(daysLater));
    return MemberRollbacks.warnings(
            List.of(pod), new RemedyCommands(new DirectoryTarget(false), "shop"), now)
        .stream()
        .flatMap(it -> it.lines().stream())
        .collect(Collectors.joining("\n"));
  }
}
