package io.setkeeper.keeper.hook;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.kubernetes.StatefulSetAndPods;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberCheckTest {
  private static final String SET =
      """
      {"metadata": {"name": "db"}, "spec": {"replicas": 1}, "status": {"updateRevision": "newest"}}
      """;

  private static final String POD =
      """
      {"metadata": {"name": "db-0", "labels": {"setkeeper.io/role": "primary", "controller-revision-hash": "newest"}},
       "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
      """;

  private static List<String> faults(String pod, String domain) {
    StatefulSetAndPods set =
        new StatefulSetAndPods(
            new StatefulSetObject(Json.parse(SET)), List.of(new PodObject(Json.parse(pod))));
    return new MemberCheck(set, domain, "db-0.db.shop"::equals).faults();
  }

  @Test
  void aSetWithReadyMembersAndAPrimaryPasses() {
    assertThat(faults(POD, "db.shop")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "db-0, db-1, The pod db-0 does not exist.",
    "True, False, The pod db-0 is not ready.",
    "newest, former, The rollout has not replaced the pod db-0.",
    "primary, secondary, No pod is the primary."
  })
  void aFaultIsNamed(String right, String wrong, String fault) {
    assertThat(faults(POD.replace(right, wrong), "db.shop")).containsExactly(fault);
  }

  @Test
  void aWrongDomainIsFound() {
    assertThat(faults(POD, "db.elsewhere"))
        .singleElement()
        .asString()
        .startsWith("db-0.db.elsewhere accepts no connection");
  }
}
