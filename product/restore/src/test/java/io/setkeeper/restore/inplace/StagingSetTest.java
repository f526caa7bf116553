package io.setkeeper.restore.inplace;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class StagingSetTest {
  private final ObjectNode members = ExampleSet.REFERENCE.statefulSet();
  private final InPlaceState state = new ModelCluster(false).state.orElseThrow();
  private final StagingSet staging =
      new StagingSet(MongoSet.of(members).orElseThrow(), members, state);

  private ObjectNode statefulSet() {
    return staging.statefulSet(
        PodTemplate.of(members)
            .backup()
            .map(it -> it.tree().deepCopy().asObject().put("name", "restore")));
  }

  private Map<String, String> labels() {
    return new StatefulSetObject(statefulSet()).podLabels();
  }

  @Test
  void thePodsHaveTheMembersIdentityButAreNotSelectedAsMembers() {
    PodEditor.of(members).labels().put("azure.workload.identity/use", "true");

    assertThat(labels())
        .containsKey("azure.workload.identity/use")
        .doesNotContainKeys("app.kubernetes.io/name", "app.kubernetes.io/instance");
    assertThat(PodTemplate.of(statefulSet()).serviceAccount()).isEqualTo("db-setkeeper");
    assertThat(PodTemplate.of(statefulSet()).allContainers())
        .map(Container::name)
        .containsExactly("idle", "key", "backup-program", "restore");
    assertThat(MongoSet.of(statefulSet())).isEmpty();
  }

  @Test
  void thePodsAvoidEachOtherButNotTheMembers() {
    assertThat(statefulSet().findValues("labelSelector"))
        .hasSize(2)
        .allMatch(it -> PodSelector.matches(it, labels()))
        .noneMatch(it -> PodSelector.matches(it, new StatefulSetObject(members).podLabels()));
  }

  @Test
  void onAutopilotPodsWithAntiAffinityAskForNoExtendedRunTime() {
    String key = "cluster-autoscaler.kubernetes.io/safe-to-evict";
    assertThat(new StatefulSetObject(statefulSet()).podAnnotation(key)).isEqualTo("false");

    Json.with(members, "metadata", "annotations").put("autopilot.gke.io/warden-version", "3");

    assertThat(new StatefulSetObject(statefulSet()).podAnnotation(key)).isEmpty();
  }

  @Test
  void thePodsPreemptNoOthers() {
    PodEditor.of(members).spec().put("priorityClassName", "critical").put("priority", 1000);

    assertThat(PodEditor.of(statefulSet()).spec().propertyNames())
        .doesNotContain("priorityClassName", "priority");
  }

  @Test
  void theVolumesOutliveTheStatefulSetWhateverTheMembersRetentionPolicyIs() {
    Json.with(members, "spec", "persistentVolumeClaimRetentionPolicy").put("whenDeleted", "Delete");

    assertThat(statefulSet().findValues("whenDeleted")).isEmpty();
  }

  @Test
  void aDataDirectoryThatDependsOnThePodIsDetected() {
    assertThat(StagingSet.hasVariableDirectory(members)).isFalse();

    members.findParents("mountPath").forEach(it -> it.asObject().put("subPathExpr", "$(POD)"));

    assertThat(StagingSet.hasVariableDirectory(members)).isTrue();
  }

  @Test
  void aClaimTemplateWithoutMongodsDataIsNamed() {
    Json.list(Json.with(members, "spec"), "volumeClaimTemplates")
        .addObject()
        .putObject("metadata")
        .put("name", "audit");
    MongodSpec mongod = PodTemplate.of(members).member().orElseThrow();
    Json.list(mongod.container().tree().asObject(), "volumeMounts")
        .addObject()
        .put("name", "audit")
        .put("mountPath", "/data");

    assertThat(StagingSet.otherClaimTemplates(members, mongod)).containsExactly("audit");
  }

  @Test
  void theMembersEgressRulesApplyToThePods() {
    ObjectNode policy =
        Json.parse(
            """
            {"metadata": {"name": "s3"}, "spec": {"policyTypes": ["Egress"], "egress": [{"ports": [{"port": 443}]}],
             "podSelector": {"matchLabels": {"app.kubernetes.io/instance": "db"}}}}
            """);

    ObjectNode copy = staging.egressPolicy(policy).orElseThrow();

    assertThat(PodSelector.policyAppliesTo(copy, labels())).isTrue();
    assertThat(copy.at("/spec/egress")).isEqualTo(policy.at("/spec/egress"));
  }
}
