package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.testkit.FakeApi;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of how a pod's replica set is found, and of the messages if it has none. */
class OwnerResolverTest {
  @AutoClose private final FakeApi api = FakeApi.withStore();
  @AutoClose private final KubernetesClient client = ReadingProgram.client(api);

  private static final String MONGOD =
      "{\"name\": \"mongo\", \"image\": \"mongo:7.0\", \"command\": [\"mongod\", \"--replSet\", \"rs0\"]}";

  private static final OwnerResolver KNOWN =
      new OwnerResolver.Known("mongo", Optional.of("rs0"), Optional.of("db"));

  private OwnerResolver of(String labels, Map<String, String> podLabels) {
    return of(labels, podLabels, "\"containers\": [" + MONGOD + "]");
  }

  private OwnerResolver of(String labels, Map<String, String> podLabels, String spec) {
    api.has(
        "/api/v1/namespaces/default/pods/mongo-0",
        """
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "mongo-0", "labels": %s,
          "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "mongo",
            "uid": "s", "controller": true}]},
         "spec": {"subdomain": "db", %s}}
        """
            .formatted(labels, spec));
    return OwnerResolver.of(client, "default", "mongo-0", podLabels);
  }

  @Test
  void aPodThatTheLabelsSelectBelongsToItsSet() {
    assertThat(of("{\"role\": \"mongo\", \"more\": \"x\"}", Map.of("role", "mongo")))
        .isEqualTo(KNOWN);
  }

  @Test
  void labelsThatDoNotSelectThePodAreReportedWithItsLabels() {
    assertThat(of("{\"role\": \"mongo\"}", Map.of("role", "mongod", "environment", "test")))
        .isEqualTo(
            new OwnerResolver.None(
                "MONGO_SIDECAR_POD_LABELS selects pods with environment=test,role=mongod, but pod"
                    + " mongo-0 has role=mongo: set it to labels that the pods of StatefulSet mongo"
                    + " have"));
  }

  @Test
  void aPodWithoutLabelsIsReported() {
    assertThat(of("{}", Map.of("role", "mongo")))
        .isInstanceOfSatisfying(
            OwnerResolver.None.class,
            none -> assertThat(none.why()).contains("mongo-0 has no labels"));
  }

  @Test
  void aForbiddenRequestIsReportedAndMayWorkLater() {
    api.forbidding("get pods");
    assertThat(of("{}", Map.of()))
        .isInstanceOfSatisfying(
            OwnerResolver.NotYet.class,
            notYet -> assertThat(notYet.why()).contains("may not get pods mongo-0"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"containers\": [%s, {\"name\": \"a\", \"image\": \"setkeeper/keeper:1.0\"},"
            + " {\"name\": \"b\", \"image\": \"cvallance/mongo-k8s-sidecar\"}]",
        "\"containers\": [%s, {\"name\": \"b\", \"image\": \"r.example:5000/morphy/k8s-mongo-sidecar:1\"}],"
            + " \"initContainers\": [{\"name\": \"a\", \"restartPolicy\": \"Always\", \"image\": \"setkeeper/keeper@sha256:0\"}]",
        "\"containers\": [%s, {\"name\": \"a\", \"image\": \"mine/helper\", \"ports\": [{\"name\": \"setkeeper\"}]},"
            + " {\"name\": \"b\", \"image\": \"cvallance/mongo-k8s-sidecar\"}]",
        "\"containers\": [%s, {\"name\": \"a\", \"image\": \"mine/setkeeper\"},"
            + " {\"name\": \"b\", \"image\": \"setkeeper/keeper\"}]"
      })
  void twoSidecarsInOnePodAreReported(String spec) {
    assertThat(of("{}", Map.of(), spec.formatted(MONGOD)))
        .isInstanceOfSatisfying(
            OwnerResolver.None.class,
            none ->
                assertThat(none.why())
                    .contains("pod mongo-0 has more than one sidecar", "a (", "b (")
                    .contains("remove all but one of them from StatefulSet mongo"));
  }

  @Test
  void oneSidecarAndOtherContainersAreAccepted() {
    String containers =
        "\"containers\": ["
            + MONGOD
            + ", {\"name\": \"a\", \"image\": \"setkeeper/keeper:1.0\"},"
            + " {\"name\": \"b\", \"image\": \"setkeeper-mirror.example/shop/keeper:1\"}],"
            + " \"initContainers\": [{\"name\": \"c\", \"image\": \"setkeeper/keeper:1.0\"}]";
    assertThat(of("{}", Map.of(), containers)).isEqualTo(KNOWN);
  }

  @Test
  void aMissingPodIsReportedWithTheSourceOfItsName() {
    assertThat(OwnerResolver.of(client, "default", "mongo-7", Map.of()))
        .isInstanceOfSatisfying(
            OwnerResolver.None.class,
            none ->
                assertThat(none.why())
                    .contains("there is no pod mongo-7 in namespace default", "HOSTNAME"));
  }

  @Test
  void aPodWithoutAStatefulSetIsReported() {
    api.has(
        "/api/v1/namespaces/default/pods/alone",
        """
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "alone", "ownerReferences": [
           {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "x", "uid": "s",
            "controller": true}]}}
        """);
    assertThat(OwnerResolver.of(client, "default", "alone", Map.of()))
        .isEqualTo(
            new OwnerResolver.None(
                "pod alone has no StatefulSet: the sidecar must be a container of a StatefulSet's"
                    + " pods"));
  }

  @Test
  void aSetNameInAConfigFileIsNotInThePod() {
    assertThat(
            of(
                "{}",
                Map.of(),
                "\"containers\": [{\"name\": \"m\", \"command\": [\"mongod\", \"-f\", \"/etc/m\"]}]"))
        .isEqualTo(new OwnerResolver.Known("mongo", Optional.empty(), Optional.of("db")));
  }

  @Test
  void aPodOfAStatefulSetWithoutServiceNameHasNoSubdomain() {
    assertThat(of("{}", Map.of(), "\"subdomain\": \"\", \"containers\": [" + MONGOD + "]"))
        .isEqualTo(new OwnerResolver.Known("mongo", Optional.of("rs0"), Optional.empty()));
  }
}
