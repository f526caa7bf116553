package io.setkeeper.operations.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.migration.Migration.Goal;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.operations.StepResult;
import io.setkeeper.operations.Trial;
import io.setkeeper.operations.wording.Wording;
import io.setkeeper.remote.cluster.ClusterPlace;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The removal steps that {@code migrate --finish} prints for each kind of source. */
class OldInstallationTest {
  private static final MongoSet SET =
      new MongoSet(
          "shop",
          "db",
          "rs0",
          1,
          0,
          "db",
          "cluster.local",
          "mongo",
          27017,
          false,
          false,
          List.of());
  private static final String HELM =
      "'metadata': {'annotations': {'meta.helm.sh/release-name': 'mongodb'}}";
  private static final String TEMPLATES =
      "'volumeClaimTemplates': [{'metadata': {'name': 'data'}}]";

  private final FakeApi api;
  private final Kube kube;
  private final Place place;
  private final JoinedSet set;

  OldInstallationTest(@TempDir Path directory) throws IOException {
    api = new FakeApi().storing();
    Path kubeconfig = api.kubeconfig(directory);
    kube = Kube.open(kubeconfig);
    place = new ClusterPlace(KubeContext.read(Optional.of(kubeconfig), Optional.empty()));
    set = new JoinedSet(kube);
    for (String claim : List.of("data-old-0", "data", "config", "backups")) {
      create(Kind.PERSISTENT_VOLUME_CLAIM, claim, "{}");
    }
  }

  @AfterEach
  void close() {
    kube.close();
    api.close();
  }

  private void create(Kind kind, String name, String json) {
    ObjectNode object = Json.parse(json.replace('\'', '"'));
    Json.with(object, "metadata").put("namespace", "legacy").put("name", name);
    kube.create(Ref.to(kind, "legacy", name), object);
  }

  private void annotate(String key, String value) {
    ObjectNode patch = Json.object();
    Json.with(patch, "metadata", "annotations").put("join.setkeeper.io/" + key, value);
    kube.patch(JoinedSet.REF, patch);
  }

  private static String volumes(List<String> claims) {
    return claims.stream()
        .map(it -> "{'persistentVolumeClaim': {'claimName': '%s'}}".formatted(it))
        .collect(Collectors.joining(", ", "'volumes': [", "]"));
  }

  private void standalone(List<String> claims) {
    annotate("source", "legacy/deployment/old");
    var _ =
        api.with(
            "GET /apis/apps/v1/namespaces/legacy/deployments/old",
            "{%s, 'spec': {'template': {'spec': {%s}}}}"
                .formatted(HELM, volumes(claims))
                .replace('\'', '"'));
  }

  private String finish() {
    annotate("phase", "take-over");
    MigrateProcedure procedure =
        new MigrateProcedure(
            set,
            new StatefulSetPatches(kube, JoinedSet.REF),
            " --context prod",
            () -> Instant.EPOCH,
            new MigrateRequest(Goal.FINISH, false, false));
    StepResult.Done done = (StepResult.Done) Trial.results(procedure).getLast();
    return done.summary().stream()
        .map(new Wording(place, SET)::of)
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
  void aStatefulSetIsStoppedBeforeItsClaimsAndOnlyTheMigrationsPolicyIsDeleted() {
    create(Kind.STATEFUL_SET, "old", "{'spec': {%s}}".formatted(TEMPLATES));
    String policy =
        "{'spec': {'ingress': [{'from': [{'podSelector': {'matchLabels': {'app': 'db'}}}]}]}}";
    create(Kind.NETWORK_POLICY, "db-join-old", policy);
    create(Kind.NETWORK_POLICY, "old", policy);
    String where = " -n legacy" + place.kubectlOptions() + "\n";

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
    create(Kind.STATEFUL_SET, "old", "{%s, 'spec': {%s}}".formatted(HELM, TEMPLATES));
    create(
        Kind.STATEFUL_SET,
        "old-arbiter",
        "{'metadata': {'labels': {'app.kubernetes.io/instance': 'mongodb'}}}");
    create(Kind.STATEFUL_SET, "old-hidden", "{%s, 'spec': {%s}}".formatted(HELM, TEMPLATES));
    create(Kind.PERSISTENT_VOLUME_CLAIM, "data-old-hidden-0", "{}");

    assertThat(finish())
        .containsSubsequence(
            "kubectl scale statefulset/old statefulset/old-arbiter statefulset/old-hidden --replicas 0",
            "kubectl delete pvc/data-old-0 pvc/data-old-hidden-0 -n");
  }

  @Test
  void aStatefulSetThatOnlyHasASimilarNameIsKept() {
    create(Kind.STATEFUL_SET, "old", "{'spec': {%s}}".formatted(TEMPLATES));
    create(Kind.STATEFUL_SET, "old-hidden", "{'spec': {%s}}".formatted(TEMPLATES));
    create(Kind.PERSISTENT_VOLUME_CLAIM, "data-old-hidden-0", "{}");

    assertThat(finish()).contains("pvc/data-old-0").doesNotContain("old-hidden");
  }

  @Test
  void aRetentionPolicyThatDeletesClaimsGetsAWarningFirst() {
    create(
        Kind.STATEFUL_SET,
        "old",
        "{'spec': {%s, 'persistentVolumeClaimRetentionPolicy': {'whenScaled': 'Delete'}}}"
            .formatted(TEMPLATES));

    assertThat(finish())
        .containsSubsequence("Take a snapshot of pvc/data-old-0 if", "kubectl scale");
  }

  @Test
  void aStandalonesSecretsAndClaimAreSavedBeforeTheUninstall() {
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
  void aStandaloneWithSeveralClaimsGetsTheWarningButNoCommandToDeleteThem() {
    standalone(List.of("data", "config"));

    assertThat(finish())
        .containsSubsequence("Take a snapshot of pvc/data pvc/config if", "helm uninstall")
        .doesNotContain("kubectl delete pvc");
  }

  @Test
  void anOperatorsStatefulSetIsRemovedThroughItsOwner() {
    String owner = "{'kind': 'PerconaServerMongoDB', 'name': 'orders', 'controller': true}";
    create(
        Kind.STATEFUL_SET,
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
  void aSetkeeperSourceStaysPausedAndKeepsTheClaimOfItsBackups() {
    create(
        Kind.STATEFUL_SET,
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
