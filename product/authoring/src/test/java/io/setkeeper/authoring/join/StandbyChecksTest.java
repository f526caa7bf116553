package io.setkeeper.authoring.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.create.JoinValues;
import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.authoring.create.NextSteps;
import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.modernize.Source;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class StandbyChecksTest {
  private final ExampleSource source = new ExampleSource();
  private final ObjectNode annotations = Json.with(source.object, "metadata", "annotations");
  private final Member foreign =
      Member.voter(5, HostPort.parse("old-0.old-headless.west.svc.cluster.local"));

  StandbyChecksTest() {
    Json.list(source.pod(), "containers")
        .addObject()
        .put("name", "sidecar")
        .put("image", "setkeeper/keeper:1");
    Json.with(source.object, "spec").put("serviceName", "old-headless");
    source.members.removeLast();
    source.standby = true;
    source.capabilities = "standby";
  }

  @Test
  void theFilesHaveTheSettingsAndSecretsOfTheActiveSiteAndMentionNoMigration() {
    source.withTls();
    denyAll();
    annotations.put(Annotations.ELECTION_TIMEOUT, "5s").put(Annotations.OPLOG_RETENTION, "72h");
    NewSet set = source.join();
    SetFiles files = SetFiles.of(set, source.now);
    String printed =
        new NextSteps(set, new ManifestDirectory(Path.of("shop")), " --context prod").text(files);

    assertThat(files.findings()).isEmpty();
    assertThat(text(files))
        .contains(
            Annotations.JOIN_STANDBY,
            Annotations.ELECTION_TIMEOUT,
            "72h",
            "old-standby-shop",
            "Egress")
        .doesNotContain("shop-app");
    assertThat(printed)
        .contains(
            "shop-auth: the key file",
            "shop-ca: the CA",
            ExampleSource.HOST,
            "setkeeper promote shop -n shop --context prod");
    assertThat(printed + text(files)).doesNotContainIgnoringCase("migrat");
    assertThat(text(new JoinValues(set, set.join().orElseThrow()).files(source.now)))
        .contains("standby: true", Annotations.ELECTION_TIMEOUT);
  }

  @ParameterizedTest
  @CsvSource({
    "registry.example.org:5000/db/mongo:7.0-ubi9, registry.example.org:5000/db/mongo:7.0-ubi9",
    "registry.example.org/mongo@sha256:0a1b, registry.example.org/mongo@sha256:0a1b",
    "registry.example.org/mongo:latest, registry.example.org/mongo:7.0.14",
    "registry.example.org/mongo:8.0, registry.example.org/mongo:7.0.14",
    "registry.example.org/acme/db:2.3.1, registry.example.org/acme/db:2.3.1",
    "mongo:7.0.14@sha256:0a1b, mongo:7.0.14@sha256:0a1b",
    "mongo:7.0, docker.io/library/mongo:7.0.14"
  })
  void theStandbyRunsTheVersionOfTheActiveSiteFromItsRepository(String active, String standby) {
    source.container().put("image", active);

    assertThat(source.join().members().image()).isEqualTo(standby);
  }

  @Test
  void aNoteNamesATagThatTheRegistryMayLack() {
    source.container().put("image", "registry.example.org/mongo:latest");

    assertThat(source.join().join().orElseThrow().notes())
        .anyMatch(it -> it.contains("mongo:7.0.14. If that tag does not exist"));
  }

  @Test
  void aNoteNamesThePullSecretThatTheStandbyLacks() {
    Json.list(source.pod(), "imagePullSecrets").addObject().put("name", "registry");

    assertThat(source.join().join().orElseThrow().notes())
        .anyMatch(it -> it.contains("pulls its images with registry"));
  }

  @Test
  void eachRemedyNamesTheContextOfTheActiveSite() {
    source.withTls();
    source.context = Optional.of("prod");
    annotations.put(Annotations.PAUSED, "true");

    assertThatThrownBy(source::join)
        .hasMessageContainingAll(
            "setkeeper.io/paused- --context prod",
            "--member-names 'standby:old-{ordinal}.prod.example.org:27017'",
            "kubectl apply -f old --context prod",
            "rotate certificates statefulset/old -n legacy --context prod");
  }

  @Test
  void thePrintedPolicyOpensBothDirectionsToAnotherKubernetesCluster() {
    denyAll();
    source.context = Optional.of("prod");
    annotations.put(Annotations.MEMBER_NAMES, "10.0.0.1:{30000+ordinal}");
    source.members.replaceAll(it -> it.withHost(HostPort.parse("10.0.0.1:30000")));
    source.network =
        source.network.withMemberNames(
            Optional.of(RoutableNames.parse("10.0.0.2:{31000+ordinal}")));

    assertThatThrownBy(source::join)
        .hasMessageContainingAll("Ingress", "31002", "kubectl apply -f - --context prod")
        .satisfies(it ->
            source.policies.add(
                ExampleSource.yaml(it.toString().replaceFirst("(?s).*echo '(.*?)'.*", "$1"))));

    assertThat(source.join().join().orElseThrow().sourcePolicies()).isEmpty();
  }

  @Test
  void aSecondStandbyIsRefused() {
    source.members.add(SiteRole.STANDBY.assign(foreign));

    assertThatThrownBy(source::join)
        .hasMessageContainingAll(
            "second standby", "setkeeper standby remove statefulset/old -n legacy");
  }

  @Test
  void aPromotedSetGetsANewStandby() {
    source.members.replaceAll(SiteRole.ACTIVE::assign);

    assertThat(source.join().join().orElseThrow().annotations())
        .containsOnlyKeys(Annotations.JOIN_STANDBY, Annotations.JOIN_ID, Annotations.JOIN_SEEDS);
  }

  @Test
  void aStandbyGetsNoStandby() {
    source.members.replaceAll(SiteRole.STANDBY::assign);

    assertThatThrownBy(source::join).hasMessageContaining("itself a standby");
  }

  @Test
  void votesOutsideTheStatefulSetAreRefused() {
    source.members.add(foreign);

    assertThatThrownBy(source::join)
        .hasMessageContainingAll("automatic failover", "remove-members=" + foreign.host());
  }

  @Test
  void aShardGetsNoStandby() {
    source.container().putArray("args").add("--shardsvr");

    assertThatThrownBy(source::join).hasMessageContaining("Sharded standbys");
  }

  @Test
  void aSourceWithoutTheSidecarIsRefused() {
    Json.list(source.pod(), "containers").remove(1);
    source.capabilities = "";

    assertThatThrownBy(source::join)
        .hasMessageContaining("not a StatefulSet with Setkeeper's sidecar");
  }

  @Test
  void theSourcesOwnNamespaceIsRefused() {
    source.namespace = "legacy";

    assertThatThrownBy(source::join).hasMessageContaining("another namespace");
  }

  @Test
  void aSetWithAStandbyIsNotMigrated() {
    source.standby = false;
    source.members.add(SiteRole.STANDBY.assign(foreign));

    assertThatThrownBy(source::join).hasMessageContaining("can't be migrated");
  }

  private void denyAll() {
    source.policies.add(
        ExampleSource.yaml(
            "{metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}"));
  }

  private static String text(SetFiles files) {
    return files.manifests().stream().map(Source::text).collect(Collectors.joining());
  }
}
