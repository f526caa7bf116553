package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import org.junit.jupiter.api.Test;

class SetScopesTest {
  private static SetScope scope(String env) {
    return SetScopes.scope(
        new StatefulSetObject(
            Yaml.object(
                """
                metadata: {name: db}
                spec:
                  serviceName: db-headless
                  template:
                    spec:
                      containers:
                      - {name: mongod}
                      - {name: sidecar, env: [%s]}
                """
                    .formatted(env))),
        "shop");
  }

  @Test
  void withoutVariablesMembersAreNamedByTheGoverningService() {
    assertThat(scope("").host("db-0")).hasToString("db-0.db-headless.shop.svc.cluster.local:27017");
  }

  @Test
  void membersAreNamedByTheSidecarsVariables() {
    SetScope scope =
        scope(
            """
            {name: KUBERNETES_MONGO_SERVICE_NAME, value: members},
            {name: KUBERNETES_CLUSTER_DOMAIN, value: example.org},
            {name: MONGO_PORT, value: "27018"}\
            """);

    assertThat(scope.host("db-0")).hasToString("db-0.members.shop.svc.example.org:27018");
  }

  @Test
  void anInvalidPortIsIgnored() {
    assertThat(scope("{name: MONGO_PORT, value: \"99999\"}").port()).isEqualTo(27017);
  }

  @Test
  void aStatefulSetInJsonHasTheSameScope() {
    SetScope scope =
        SetScopes.of(
            new StatefulSetObject(
                Json.parse(
                    """
                    {"metadata": {"name": "db", "namespace": "shop"}, "spec": {"serviceName": "members"}}
                    """)));

    assertThat(scope.host("db-0")).hasToString("db-0.members.shop.svc.cluster.local:27017");
  }
}
