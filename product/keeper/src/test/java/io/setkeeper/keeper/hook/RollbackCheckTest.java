package io.setkeeper.keeper.hook;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.kubernetes.StatefulSetAndPods;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackCheckTest {
  private static final String POD =
      """
      {"spec": {"containers": [{"name": "mongo", "image": "mongo:8.0.23",
        "command": ["mongod", "--replSet", "rs0", "--keyFile", "/key", "--tlsMode", "requireTLS"]}]}}
      """;

  private static final String SET =
      """
      {"metadata": {"name": "db", "namespace": "shop"}, "spec": {"replicas": 5, "template": %s,
        "volumeClaimTemplates": [{"spec": {"storageClassName": "ssd", "resources": {"requests": {"storage": "1Ti"}}}}]}}
      """
          .formatted(POD);

  private static final String REVISION =
      """
      {"release": "orders", "replicas": 5, "image": "mongo:8.0.23", "tlsMode": "requireTLS", "login": true,
       "size": "1Ti", "storageClass": "ssd"}
      """;

  private static RollbackCheck check(String revision, String... pods) {
    return new RollbackCheck(
        new StatefulSetAndPods(
            new StatefulSetObject(Json.parse(SET)),
            Stream.of(pods).map(Json::parse).map(PodObject::new).toList()),
        Revision.parse(revision));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          : 5        | : 3       | remove members: the set has 5, and the revision 3
          8.0.23     | 7.0.34    | mongod runs mongo:8.0.23, and the revision has mongo:7.0.34
          :8.0.23    | @sha256:a | may change the MongoDB version
          requireTLS | disabled  | from requireTLS to disabled
          true       | false     | switch authentication off
          true       | true, "transition": true | switch authentication to transition mode
          1Ti        | 100Gi     | size of the volumes from 1Ti to 100Gi
          ssd        | disk      | class of the volumes from 'ssd' to 'disk'
          """)
  void aRollbackThatUndoesAChangeOfTheSetIsRefused(String now, String former, String reason) {
    assertThat(check(REVISION.replace(now, former), POD, POD).objections())
        .singleElement()
        .asString()
        .contains(reason);
  }

  @ParameterizedTest
  @CsvSource({"8.0.23, 8.0.20", "1Ti, 1024Gi", "': 5', ': 7'"})
  void aHarmlessRollbackContinues(String now, String former) {
    assertThat(check(REVISION.replace(now, former), POD).objections()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"8.0.23, 7.0.34", "requireTLS, preferTLS"})
  void aRolloutThatHasStoppedIsUndone(String now, String former) {
    assertThat(check(REVISION.replace(now, former), POD.replace(now, former), POD).objections())
        .isEmpty();
  }

  @Test
  void theRefusalSaysHowHelmTakesUpgradesAgain() {
    assertThat(RollbackCheck.refusal("StatefulSet", "shop", "db", "orders", List.of("A reason.")))
        .contains(
            "shop/db is unchanged",
            "A reason.",
            "kubectl delete secret -n shop -l owner=helm,name=orders,status=pending-rollback",
            "--no-hooks");
  }

  @Test
  void aRollbackRemovesNoConnectionSecretAndNoRouteFromOutside() {
    RollbackCheck check = check(Json.parse(REVISION).put("setkeeper.io/users", "ann").toString());
    String applied =
        Json.object()
            .put("setkeeper.io/users", "ann,bob")
            .put("setkeeper.io/external", "db-{ordinal}.example.org")
            .toString();

    assertThat(objections(check, applied))
        .containsExactly(
            "It would remove the Secret bob-connection.",
            "It would remove the Services for external clients.");
  }

  @Test
  void whatTheLastUpgradeHasAddedMayGo() {
    String applied =
        """
        {"setkeeper.io/users": "ann,bob", "setkeeper.io/external": "db-{ordinal}.example.org",
         "before": {"setkeeper.io/users": "ann"}}
        """;

    assertThat(objections(check(REVISION, POD), applied))
        .containsExactly("It would remove the Secret ann-connection.");
  }

  @Test
  void aNewIssuerMayGoUntilAMemberWorksWithItsCertificate() {
    String applied =
        """
        {"issuer": {"name": "vault"}, "tls": {"mode": "requireTLS"}, "before": {"tls": {"mode": "disabled"}}}
        """;
    String revision = REVISION.replace("requireTLS", "disabled");
    var ready = Json.parse(POD);
    ready.withArray("/status/conditions").addObject().put("type", "Ready").put("status", "True");

    assertThat(objections(check(revision, POD), applied)).isEmpty();
    assertThat(objections(check(revision, ready.toString()), applied))
        .containsExactly(
            "It would change the TLS mode from requireTLS to disabled.",
            "It would remove the Certificate of the issuer vault.");
  }

  private static List<String> objections(RollbackCheck check, String applied) {
    check
        .set()
        .statefulSet()
        .tree()
        .withObject("/metadata/annotations")
        .put("chart.setkeeper.io/applied-values", applied);
    return check.objections();
  }

  @Test
  void aReturnToAnotherBackupRepositoryIsRefusedOnceNoPodUsesIt() {
    String former =
        POD.replace(
            "}]}}",
            """
            }, {"name": "backup", "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/db"}],
                "envFrom": [{"secretRef": {"name": "former"}}]}]}}
            """);
    String moved = former.replace("former", "moved");
    String revision = REVISION.replace("}", ", \"repository\": \"former\"}");
    RollbackCheck finished = check(revision, moved);
    RollbackCheck stopped = check(revision, former, moved);
    Stream.of(finished, stopped)
        .forEach(it ->
            it.set().statefulSet().tree().withObject("/spec").set("template", Json.parse(moved)));

    assertThat(finished.objections())
        .singleElement()
        .asString()
        .contains("earlier backup repository");
    assertThat(stopped.objections()).isEmpty();

    Revision withoutBackups = Revision.parse(REVISION);
    assertThat(new RollbackCheck(finished.set(), withoutBackups).objections())
        .singleElement()
        .asString()
        .contains("end the backups");
    RollbackCheck unfinished = check(REVISION, POD, moved);
    unfinished.set().statefulSet().tree().withObject("/spec").set("template", Json.parse(moved));
    assertThat(unfinished.objections()).isEmpty();
  }
}
