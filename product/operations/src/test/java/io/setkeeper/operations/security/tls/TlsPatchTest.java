package io.setkeeper.operations.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.operations.FollowingManifest;
import io.setkeeper.operations.PatchSeries;
import io.setkeeper.testkit.kubernetes.StrategicMerge;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests of the changes of a pod template. The results are what the chart makes of its values. */
class TlsPatchTest {
  private static Optional<ObjectNode> patch(ObjectNode template, TlsMode mode, boolean anyClient) {
    return new PodTls(TlsUse.of(mode), Optional.of(Template.SECRET), anyClient)
        .patch(Template.read(template));
  }

  private static ObjectNode with(ObjectNode template, TlsMode mode) {
    ObjectNode next =
        patch(template, mode, false)
            .map(patch -> StrategicMerge.patched(template, patch))
            .orElse(template);
    FollowingManifest.assertFollows(Aspect.TLS, template, next);
    return next;
  }

  @Test
  void thePrintedChangeHasTheOptionsTheVariablesAndTheVolume() {
    assertThat(
            FollowingManifest.printed(
                Aspect.TLS, Template.plain(), with(Template.plain(), TlsMode.PREFER)))
        .contains(
            "preferTLS",
            "/etc/mongod/tls/ca.crt",
            "name: MONGO_SSL_ENABLED",
            "/etc/setkeeper/tls/tls-combined.pem",
            "secretName: mongo-tls",
            "mountPath: \"/etc/mongod/tls\"",
            "mountPath: \"/etc/setkeeper/tls\"");
  }

  /** Otherwise the next {@code helm upgrade} would replace the pods again. */
  @ParameterizedTest
  @EnumSource
  void fromEachModeItMakesThePodsThatTheChartMakes(TlsMode from) throws IOException {
    for (TlsMode to : TlsMode.values()) {
      ObjectNode template = Json.object();
      template.set("spec", PatchSeries.chartPod(from.toString()));

      assertThat(with(template, to).path("spec"))
          .as("%s to %s", from, to)
          .isEqualTo(PatchSeries.chartPod(to.toString()));
    }
  }

  /** Kubernetes takes a directive for an element where there is no list yet. */
  @Test
  void aListThatIsNotThereYetIsWrittenWithoutADirective() {
    ObjectNode template = Template.plain();
    template.withObject("/spec").remove("volumes");

    assertThat(patch(template, TlsMode.ALLOW, false).orElseThrow().at("/spec/volumes"))
        .singleElement()
        .returns("tls", volume -> volume.path("name").asString());
  }

  @Test
  void mongodGetsItsOptionsBeforeThoseOfTheUser() {
    assertThat(Template.command(with(Template.plain(), TlsMode.ALLOW)))
        .containsExactly(
            "mongod",
            "--replSet",
            "rs0",
            "--bind_ip_all",
            "--keyFile",
            "/etc/mongod/key/key",
            "--tlsMode",
            "allowTLS",
            "--tlsCertificateKeyFile",
            "/etc/mongod/tls/tls-combined.pem",
            "--tlsCAFile",
            "/etc/mongod/tls/ca.crt",
            "--wiredTigerCacheSizeGB",
            "2");
  }

  @Test
  void bothContainersMountTheSecretFromTheFirstStepOn() {
    ObjectNode allowed = with(Template.plain(), TlsMode.ALLOW);

    assertThat(allowed.at("/spec/volumes/1"))
        .isEqualTo(
            Json.parse(
                """
                {"name": "tls", "secret": {"secretName": "mongo-tls", "defaultMode": 292}}
                """));
    assertThat(allowed.at("/spec/containers").findValuesAsString("mountPath"))
        .containsExactly("/data/db", "/etc/mongod/key", "/etc/mongod/tls", "/etc/setkeeper/tls");
  }

  @Test
  void theSidecarUsesTlsWhenTheMembersDo() {
    ObjectNode allowed = with(Template.plain(), TlsMode.ALLOW);
    JsonNode env = with(allowed, TlsMode.PREFER).at("/spec/containers/1/env");

    assertThat(allowed.toString()).doesNotContain("MONGO_SSL_ENABLED");
    assertThat(env.findValuesAsString("name"))
        .containsExactly(
            "MONGO_SIDECAR_POD_LABELS",
            "MONGODB_USERNAME",
            "MONGO_SSL_ENABLED",
            "MONGO_TLS_CA",
            "MONGO_TLS_CERT",
            "SETKEEPER_LOG_FORMAT");
    assertThat(env.at("/3/value").asString()).isEqualTo("/etc/setkeeper/tls/ca.crt");
  }

  @ParameterizedTest
  @EnumSource
  void aPatchThatWasAppliedIsNotNeededAgain(TlsMode mode) {
    ObjectNode template = with(Template.plain(), mode);

    assertThat(patch(template, mode, false)).isEmpty();
    assertThat(PodTls.of(Template.read(template)).use()).isEqualTo(TlsUse.of(mode));
  }

  /** Kubernetes then knows the former revision again. */
  @ParameterizedTest
  @EnumSource
  void theWayBackEndsAtTheTemplateFromWhichItBegan(TlsMode mode) {
    assertThat(with(with(Template.plain(), mode), TlsMode.DISABLED)).isEqualTo(Template.plain());
    ObjectNode allowed = with(Template.plain(), TlsMode.ALLOW);
    assertThat(with(with(allowed, mode), TlsMode.ALLOW)).isEqualTo(allowed);
  }

  @Test
  void clientsWithoutCertificatesCanBeAcceptedLater() {
    ObjectNode preferred = with(Template.plain(), TlsMode.PREFER);
    ObjectNode patch = patch(preferred, TlsMode.PREFER, true).orElseThrow();

    assertThat(Template.command(StrategicMerge.patched(preferred, patch)))
        .containsSubsequence("--tlsCAFile", "--tlsAllowConnectionsWithoutCertificates");
  }

  @Test
  void clientsWithoutCertificatesAreAcceptedWithFilesFromElsewhereToo() {
    ObjectNode preferred = with(Template.plain(), TlsMode.PREFER);
    ObjectNode patch =
        new PodTls(TlsUse.of(TlsMode.PREFER), Optional.empty(), true)
            .patch(Template.read(preferred))
            .orElseThrow();

    assertThat(Template.command(StrategicMerge.patched(preferred, patch)))
        .contains("--tlsCertificateKeyFile", "--tlsAllowConnectionsWithoutCertificates");
  }

  /** The API server refuses a mount without its volume. */
  @Test
  void aVolumeThatAnotherContainerMountsStays() {
    ObjectNode preferred = with(Template.plain(), TlsMode.PREFER);
    preferred
        .withArray("/spec/containers")
        .add(
            Json.parse(
                """
                {"name": "exporter", "image": "exporter",
                 "volumeMounts": [{"name": "tls", "mountPath": "/etc/mongod/tls"}]}
                """));

    assertThat(with(preferred, TlsMode.DISABLED).at("/spec/volumes").findValuesAsString("name"))
        .containsExactly("key", "tls");
  }

  /** Kubernetes must know each former revision again, as it does for a list of arguments. */
  @Test
  void aMongodInAScriptGoesThroughEachModeAndBack() {
    ObjectNode plain = Template.plain();
    ((ObjectNode) plain.at("/spec/containers/0"))
        .putArray("command")
        .add("sh")
        .add("-c")
        .add("exec mongod --replSet rs0");
    ObjectNode allowed = with(plain, TlsMode.ALLOW);
    ObjectNode required = with(with(allowed, TlsMode.PREFER), TlsMode.REQUIRE);

    assertThat(Template.command(required))
        .containsExactly(
            "sh",
            "-c",
            "exec mongod --tlsMode requireTLS --tlsCertificateKeyFile /etc/mongod/tls/tls-combined.pem --tlsCAFile /etc/mongod/tls/ca.crt --replSet rs0");
    assertThat(PodTls.of(Template.read(required)).secret()).contains(Template.SECRET);
    assertThat(with(with(required, TlsMode.PREFER), TlsMode.ALLOW)).isEqualTo(allowed);
    assertThat(with(allowed, TlsMode.DISABLED)).isEqualTo(plain);
  }

  @Test
  void filesInAPlaceOfTheUsersOwnStayThere() {
    ObjectNode own =
        Json.parse(
            with(Template.plain(), TlsMode.PREFER)
                .toString()
                .replace("/etc/mongod/tls", "/certificates"));

    assertThat(PodTls.of(Template.read(own)).secret()).contains(Template.SECRET);
    assertThat(Template.command(with(own, TlsMode.REQUIRE)))
        .containsSubsequence("requireTLS", "/certificates/tls-combined.pem");
  }

  @Test
  void thePatchesAreTheExpectedOnes() throws IOException {
    throughAllModes(PatchSeries.ofChart()).check("tls-chart");
    throughAllModes(new PatchSeries(Template.plain().path("spec"))).check("tls-plain");
  }

  private static PatchSeries throughAllModes(PatchSeries series) {
    Optional<TlsSecret> other = Optional.of(new TlsSecret("other", "member.pem", "ca.pem"));
    for (TlsMode mode : List.of(TlsMode.ALLOW, TlsMode.PREFER, TlsMode.REQUIRE, TlsMode.DISABLED)) {
      series.apply(
          new PodTls(TlsUse.of(mode), other, mode == TlsMode.REQUIRE)
              .patch(series.pod())
              .orElseThrow());
    }
    return series;
  }
}
