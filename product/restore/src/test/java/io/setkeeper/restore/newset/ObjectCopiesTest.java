package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.backup.KeptStatefulSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.ReferencedObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class ObjectCopiesTest {
  private static final String MARKED =
      """
      "labels": {"team": "db", "app.kubernetes.io/instance": "shop", "argocd.argoproj.io/instance": "shop",
        "app.kubernetes.io/managed-by": "Helm", "helm.sh/chart": "db", "kustomize.toolkit.fluxcd.io/name": "apps"},
      "annotations": {"argocd.argoproj.io/tracking-id": "shop:x", "meta.helm.sh/release-name": "shop"}\
      """;

  private static final ObjectNode SET =
      Json.parse(
          """
          {"metadata": {"name": "mongo", %s},
           "spec": {"selector": {"matchLabels": {"app.kubernetes.io/instance": "shop"}},
             "template": {"metadata": {"labels": {"app.kubernetes.io/instance": "shop"}},
               "spec": {"serviceAccountName": "keeper", "serviceAccount": "keeper"}},
             "volumeClaimTemplates": [{"metadata": {"name": "data", %s}}]}}\
          """
              .formatted(MARKED, MARKED));

  private final ObjectCopies copies = new ObjectCopies(SET, "mine", Optional.empty());

  private static Manifest object(Kind kind, String more) {
    return Original.manifest(
        kind, Json.parse("{\"metadata\": {\"name\": \"keeper\", %s}%s}".formatted(MARKED, more)));
  }

  @Test
  void noToolTakesACopyOrItsPvcsForItsOwn() {
    List<JsonNode> all =
        List.of(
            copies.statefulSet(),
            copies.statefulSet().at("/spec/volumeClaimTemplates/0"),
            copies.of(List.of(object(Kind.SECRET, ""))).getFirst().object());

    assertThat(all)
        .allSatisfy(copy -> {
          assertThat(Meta.labels(copy)).containsOnlyKeys("team");
          assertThat(Fields.strings(copy, "metadata", "annotations")).isEmpty();
        });
  }

  @Test
  void thePodsKeepTheLabelsThatSelectThem() {
    assertThat(copies.statefulSet().at("/spec/selector")).isEqualTo(SET.at("/spec/selector"));
    assertThat(copies.statefulSet().at("/spec/template")).isEqualTo(SET.at("/spec/template"));
  }

  @Test
  void aPreparedAccountGetsThePodsAndTheirPermissions() {
    ObjectCopies prepared = new ObjectCopies(SET, "mine", Optional.of("reader"));
    String subjects = ", \"subjects\": [{\"name\": \"keeper\"}, {\"name\": \"ann\"}]";

    List<Manifest> around =
        prepared.of(List.of(object(Kind.SERVICE_ACCOUNT, ""), object(Kind.ROLE_BINDING, subjects)));

    assertThat(prepared.statefulSet().at("/spec/template/spec"))
        .hasToString("{\"serviceAccountName\":\"reader\"}");
    assertThat(around)
        .extracting(Manifest::ref)
        .containsExactly(Ref.to(Kind.ROLE_BINDING, "mine", "keeper-reader"));
    assertThat(around.getFirst().object().path("subjects"))
        .hasToString("[{\"kind\":\"ServiceAccount\",\"name\":\"reader\",\"namespace\":\"mine\"}]");
  }

  @Test
  void aCopyHasNothingOfTheAccessFromOutside() {
    ObjectNode open = SET.deepCopy();
    Json.with(open, "metadata", "annotations").put(Annotations.EXTERNAL, "m-{ordinal}.example.org");
    ObjectCopies closed = new ObjectCopies(open, "mine", Optional.empty());
    ObjectNode policy =
        Meta.create("networking.k8s.io/v1", "NetworkPolicy", "shop", "mongo-external");

    assertThat(closed.statefulSet().toString()).doesNotContain("example.org");
    assertThat(closed.of(List.of(Original.manifest(Kind.NETWORK_POLICY, policy)))).isEmpty();
    assertThat(ReferencedObjects.needs(open, Ref.to(Kind.SERVICE, "shop", "mongo-0-external")))
        .isFalse();
  }

  @Test
  void aCopyNeitherJoinsNorAdmitsTheSourceOfAMigration() {
    ObjectNode joining = SET.deepCopy();
    Json.with(joining, "metadata", "annotations")
        .put(Annotations.JOIN_SEEDS, "old.example.org:27017");
    ObjectCopies restored = new ObjectCopies(joining, "mine", Optional.empty());
    ObjectNode policy = Meta.create("networking.k8s.io/v1", "NetworkPolicy", "shop", "mongo-join");

    assertThat(restored.statefulSet().toString()).doesNotContain("example.org");
    assertThat(KeptStatefulSet.of(joining).orElseThrow().toString()).doesNotContain("example.org");
    assertThat(restored.of(List.of(Original.manifest(Kind.NETWORK_POLICY, policy)))).isEmpty();
  }

  @Test
  void aCertificateStillNamesTheSecretOfItsCa() {
    ObjectNode secret = Meta.create("v1", "Secret", "shop", "tls");
    Json.with(secret, "metadata", "annotations")
        .put(Annotations.CA_SECRET, "ca")
        .put("meta.helm.sh/release-name", "shop");

    List<Manifest> copies =
        new ObjectCopies(Json.object(), "new", Optional.empty())
            .of(List.of(Original.manifest(Kind.SECRET, secret)));

    assertThat(Fields.strings(copies.getFirst().object(), "metadata", "annotations"))
        .isEqualTo(Map.of(Annotations.CA_SECRET, "ca"));
  }

  @Test
  void aCopyAdmitsNoOtherSite() {
    List<Manifest> policies =
        Stream.of("mongo-standby", "mongo-standby-dr")
            .map(it -> Meta.create("networking.k8s.io/v1", "NetworkPolicy", "shop", it))
            .map(it -> Original.manifest(Kind.NETWORK_POLICY, it))
            .toList();

    assertThat(new ObjectCopies(SET, "mine", Optional.empty()).of(policies)).isEmpty();
  }
}
