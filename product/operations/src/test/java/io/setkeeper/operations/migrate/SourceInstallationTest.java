package io.setkeeper.operations.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.migration.Migration.Goal;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.testkit.FakeApi;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The removal steps that {@code migrate --finish} prints for each kind of source. */
class SourceInstallationTest {
  private static final MongoSet SET = FakeSet.described("db", "rs0", 1);
  private static final String HELM =
      "'metadata': {'annotations': {'meta.helm.sh/release-name': 'mongodb'}}";
  private static final String TEMPLATES =
      "'volumeClaimTemplates': [{'metadata': {'name': 'data'}}]";

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final Kube kube = fixture.kube();
  private final JoinedSet set = new JoinedSet(kube);

  SourceInstallationTest() {
    for (String pvc : List.of("data-old-0", "data", "config", "backups")) {
      fixture.create(Kind.PERSISTENT_VOLUME_CLAIM, "legacy", pvc, "{}");
    }
  }

  private void annotate(String key, String value) {
    ObjectNode patch = Json.object();
    Json.with(patch, "metadata", "annotations").put("join.setkeeper.io/" + key, value);
    kube.patch(JoinedSet.REF, patch);
  }

  private static String volumes(List<String> pvcs) {
    return pvcs.stream()
        .map(it -> "{'persistentVolumeClaim': {'claimName': '%s'}}".formatted(it))
        .collect(Collectors.joining(", ", "'volumes': [", "]"));
  }

  private void standalone(List<String> pvcs) {
    annotate("source", "legacy/deployment/old");
    var _ =
        api.with(
            "GET /apis/apps/v1/namespaces/legacy/deployments/old",
            "{%s, 'spec': {'template': {'spec': {%s}}}}"
                .formatted(HELM, volumes(pvcs))
                .replace('\'', '"'));
  }

  private String finish() {
    annotate("phase", "take-over");
    MigrateProcedure procedure =
        new MigrateProcedure(
            set,
            fixture.patches(),
            " --context prod",
            () -> Instant.EPOCH,
            new MigrateRequest(Goal.FINISH, false, false),
            true);
    StepResult.Done done = (StepResult.Done) ProcedureFixture.results(procedure).getLast();
    return done.summary().stream()
        .map(new Wording(fixture.runtime(), SET)::of)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void anUnknownSourceGetsStepsWithoutCommands() {
    assertThat(finish())
        .containsSubsequence(
            "\n  1. Make sure",
            "db-0.db.shop.svc.cluster.local:27017",
            "\n  2. Stop the old mongods",
            "second replica set rs0",
            "\n  3. Keep the passwords")
        .doesNotContain("kubectl");
  }

  @Test
  void aStatefulSetIsStoppedBeforeItsPvcsAndOnlyTheMigrationsPolicyIsDeleted() {
    fixture.create(Kind.STATEFUL_SET, "legacy", "old", "{'spec': {%s}}".formatted(TEMPLATES));
    String policy =
        "{'spec': {'ingress': [{'from': [{'podSelector': {'matchLabels': {'app': 'db'}}}]}]}}";
    fixture.create(Kind.NETWORK_POLICY, "legacy", "db-join-old", policy);
    fixture.create(Kind.NETWORK_POLICY, "legacy", "old", policy);
    String where = " -n legacy" + fixture.runtime().kubectlOptions() + "\n";

    assertThat(finish())
        .containsSubsequence(
            "kubectl scale statefulset/old --replicas 0" + where,
            "kubectl delete statefulset/old" + where,
            "kubectl delete networkpolicy/db-join-old" + where,
            "kubectl delete pvc/data-old-0" + where)
        .doesNotContain("helm uninstall", "Take a snapshot");
  }

  @Test
  void theArbiterAndTheHiddenMembersAreRemovedToo() {
    fixture.create(
        Kind.STATEFUL_SET, "legacy", "old", "{%s, 'spec': {%s}}".formatted(HELM, TEMPLATES));
    fixture.create(
        Kind.STATEFUL_SET,
        "legacy",
        "old-arbiter",
        "{'metadata': {'labels': {'app.kubernetes.io/instance': 'mongodb'}}}");
    fixture.create(
        Kind.STATEFUL_SET, "legacy", "old-hidden", "{%s, 'spec': {%s}}".formatted(HELM, TEMPLATES));
    fixture.create(Kind.PERSISTENT_VOLUME_CLAIM, "legacy", "data-old-hidden-0", "{}");

    assertThat(finish())
        .containsSubsequence(
            "kubectl scale statefulset/old statefulset/old-arbiter statefulset/old-hidden --replicas 0",
            "kubectl delete pvc/data-old-0 pvc/data-old-hidden-0 -n");
  }

  @Test
  void aStatefulSetThatOnlyHasASimilarNameIsKept() {
    fixture.create(Kind.STATEFUL_SET, "legacy", "old", "{'spec': {%s}}".formatted(TEMPLATES));
    fixture.create(
        Kind.STATEFUL_SET, "legacy", "old-hidden", "{'spec': {%s}}".formatted(TEMPLATES));
    fixture.create(Kind.PERSISTENT_VOLUME_CLAIM, "legacy", "data-old-hidden-0", "{}");

    assertThat(finish()).contains("pvc/data-old-0").doesNotContain("old-hidden");
  }

  @Test
  void aRetentionPolicyThatDeletesPvcsGetsAWarningFirst() {
    fixture.create(
        Kind.STATEFUL_SET,
        "legacy",
        "old",
        "{'spec': {%s, 'persistentVolumeClaimRetentionPolicy': {'whenScaled': 'Delete'}}}"
            .formatted(TEMPLATES));

    assertThat(finish())
        .containsSubsequence("Take a snapshot of pvc/data-old-0 if", "kubectl scale");
  }

  @Test
  void aStandalonesSecretsAndPvcAreSavedBeforeTheUninstall() {
    standalone(List.of("data"));

    assertThat(finish())
        .containsSubsequence(
            "kubectl get secrets -n legacy",
            "Take a snapshot of pvc/data if",
            "kubectl scale deployment/old --replicas 0 -n legacy",
            "helm uninstall mongodb -n legacy --kube-context prod\n",
            "kubectl delete pvc/data -n legacy");
  }

  @Test
  void aStandaloneWithSeveralPvcsGetsTheWarningButNoCommandToDeleteThem() {
    standalone(List.of("data", "config"));

    assertThat(finish())
        .containsSubsequence("Take a snapshot of pvc/data pvc/config if", "helm uninstall")
        .doesNotContain("kubectl delete pvc");
  }

  @Test
  void anOperatorsStatefulSetIsRemovedThroughItsOwner() {
    String owner = "{'kind': 'PerconaServerMongoDB', 'name': 'orders', 'controller': true}";
    fixture.create(
        Kind.STATEFUL_SET,
        "legacy",
        "old",
        "{'metadata': {'ownerReferences': [%s]}, 'spec': {%s}}".formatted(owner, TEMPLATES));

    assertThat(finish())
        .containsSubsequence(
            "kubectl get secrets",
            "Take a snapshot of pvc/data-old-0 if",
            "Delete the PerconaServerMongoDB orders in namespace legacy")
        .doesNotContain("kubectl scale");
  }

  @Test
  void aSetkeeperSourceStaysPausedAndKeepsThePvcOfItsBackups() {
    fixture.create(
        Kind.STATEFUL_SET,
        "legacy",
        "old",
        """
        {'metadata': {'annotations': {'setkeeper.io/paused': 'true'}},
         'spec': {'template': {'spec': {%s,
           'containers': [{'name': 'a', 'image': 'setkeeper/keeper:1'}]}}}}
        """
            .formatted(volumes(List.of("backups"))));

    assertThat(finish())
        .containsSubsequence("Leave it paused", "kubectl scale")
        .doesNotContain("kubectl delete pvc");
  }
}
