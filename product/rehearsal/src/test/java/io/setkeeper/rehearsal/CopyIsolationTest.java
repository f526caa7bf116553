package io.setkeeper.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.repository.RestoreProtocol;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class CopyIsolationTest {
  private static final CopyPlace PLACE = new CopyPlace("staging", "shop", "statefulset/shop");

  private final ObjectNode statefulSet =
      Json.parse(
          """
          {"kind": "StatefulSet",
           "metadata": {"name": "shop", "annotations": {"setkeeper.io/users": "shop-app", "oplog.setkeeper.io/size": "9Gi"}},
           "spec": {"volumeClaimTemplates": [{"metadata": {"name": "data"}}], "template": {"spec": {
             "priorityClassName": "critical", "hostNetwork": true, "hostPID": true,
             "initContainers": [{"name": "restore"}],
             "containers": [{"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "shop"],
                             "ports": [{"containerPort": 27017, "hostPort": 27017}]}]}}}}\
          """);

  private static ObjectNode isolated(ObjectNode object) {
    new CopyIsolation(PLACE).apply(object);
    new CopyIsolation(PLACE).apply(object);
    return object;
  }

  private static ObjectNode policy(String spec) {
    return isolated(
        Json.parse(
            "{\"kind\": \"NetworkPolicy\", \"spec\": %s}".formatted(spec.replace('\'', '"'))));
  }

  @Test
  void thePodsCanNeitherPreemptNorReachIntoTheirNode() {
    assertThat(isolated(statefulSet).toString())
        .doesNotContain("critical", "hostNetwork", "hostPID", "hostPort")
        .contains(RestoreProtocol.NEW_PASSWORDS);
  }

  @Test
  void thePodsAndPvcsGetTheLabelByWhichTheyAreRemoved() {
    StatefulSetObject set = new StatefulSetObject(isolated(statefulSet));

    assertThat(List.of(set.tree(), set.templateTree(), set.claimTemplates().getFirst()))
        .allMatch(PLACE::owns);
    assertThat(new CopyPlace("staging", "other", "statefulset/shop").owns(statefulSet)).isFalse();
  }

  @Test
  void theUsersAreDeclaredOnlyWhenItOpens() {
    assertThat(Fields.strings(isolated(statefulSet), "metadata", "annotations"))
        .containsOnlyKeys(Annotations.WHEN_OPEN, Annotations.OPLOG_SIZE);
    assertThat(CopyIsolation.users(statefulSet)).containsExactly("shop-app");
  }

  @Test
  void aScrubbedCopyIsRestoredWithItsFirstMember() {
    ObjectNode restore = (ObjectNode) statefulSet.at("/spec/template/spec/initContainers/0");
    PodEditor.env(restore)
        .put(PodEditor.variable(RestoreProtocol.HOSTS, "shop-0:1,shop-1:1,shop-2:1"));
    Json.with(statefulSet, "spec").put("replicas", 3);

    CopyIsolation.restoreOneMember(statefulSet);

    assertThat(new StatefulSetObject(statefulSet).replicas()).isOne();
    assertThat(statefulSet.toString()).contains("shop-0:1").doesNotContain("shop-1");
  }

  @Test
  void manifestsThatAreAppliedToAClosedCopyDeclareNoUser() {
    Json.with(isolated(statefulSet), "metadata", "annotations").put(Annotations.USERS, "shop-app");

    assertThat(
            UserAnnotations.of(Fields.strings(statefulSet, "metadata", "annotations")).isAbsent())
        .isTrue();
  }

  @Test
  void aPolicyAdmitsOnlyTheCopyAndOnceOpenNoOtherNamespace() {
    ObjectNode policy =
        policy(
            "{'ingress': [{'from': [{'podSelector': {}}, {'namespaceSelector': {}}]}, {'from': [{'ipBlock': {'cidr': '10.0.0.0/8'}}]}, {}]}");

    assertThat(policy.at("/spec/ingress").findValues("podSelector"))
        .singleElement()
        .asString()
        .contains(PLACE.id());
    JsonNode open = CopyIsolation.opening(policy).orElseThrow().at("/spec/ingress");
    assertThat(open).hasSize(3).allMatch(rule -> !rule.path("from").isEmpty());
    assertThat(open.toString()).doesNotContain("namespaceSelector", "10.0.0.0");
  }

  @Test
  void aPolicyForEgressKeepsItsRulesAndAlsoClosesTheCopy() {
    ObjectNode policy = policy("{'policyTypes': ['Egress'], 'egress': [{}]}");

    assertThat(Fields.texts(policy, "spec", "policyTypes")).containsExactly("Egress", "Ingress");
    assertThat(policy.at("/spec/egress")).hasSize(1);
  }

  @Test
  void theUsualNamespaceIsValidForAnyNames() {
    assertThat(CopyPlace.usualNamespace("shop", "shop")).isEqualTo("shop-rehearsal");
    assertThat(CopyPlace.usualNamespace("shop", "a.b")).isEqualTo("shop-a-b-rehearsal");
    assertThat(CopyPlace.usualNamespace("n".repeat(63), "mongo")).hasSize(63);
  }
}
