package io.setkeeper.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.desired.ExternalRoutes;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.modernize.Modernizer;
import io.setkeeper.manifests.modernize.Runs;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What modernize writes for access from outside, and what check says about it. */
class ExternalTest {
  private static final String HOSTS = "db-{ordinal}.example.org:443";
  private static final String SET =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {clusterIP: None, selector: {app: db}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db # mine
      spec:
        replicas: 2
        serviceName: db
        selector: {matchLabels: {app: db}}
        volumeClaimTemplates: [{metadata: {name: data}}]
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
            - name: mongo
              image: mongo:8.0
              command: [mongod, --replSet, rs0, --bind_ip_all, --keyFile, /key, --tlsMode, preferTLS]
              volumeMounts: [{name: data, mountPath: /data/db}]
            - name: sidecar
              image: setkeeper/keeper:1.0
      """;

  private static String modernized(String text, NetworkSettings wish) {
    ModernizeOptions options = Runs.PLAIN.withNetwork(wish);
    return Modernizer.modernize(List.of(new Source("db.yaml", text)), options)
        .files()
        .getFirst()
        .text();
  }

  private static String opened(String text, String pattern) {
    return modernized(
        text,
        new NetworkSettings(false, false, List.of(9216))
            .withExternal(Optional.of(ExternalAccess.parse(pattern)), Optional.empty()));
  }

  private static Bundle bundle(String text) {
    return new Bundle(List.of(ParsedFile.of("db.yaml", text)), "default");
  }

  private static JsonNode object(String text, String name) {
    return bundle(text).items().stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow()
        .tree();
  }

  private static String check(String text) {
    return Checks.run(Scope.ofFiles(bundle(text), Optional.empty())).stream()
        .filter(it -> it.code().label().matches("external.*|network-policy"))
        .map(Diagnostic::cause)
        .collect(Collectors.joining("\n"));
  }

  private static String annotated(String value) {
    return SET.replace("# mine", "\n  annotations: {setkeeper.io/external: '" + value + "'}");
  }

  @ParameterizedTest
  @CsvSource({
    "db-{ordinal}.example.org:443, LoadBalancer, 443, 0",
    "db.example.org:{30000+ordinal}, NodePort, 27017, 30001",
    "db.example.org:{27100+ordinal}, ClusterIP, 27017, 0"
  })
  void eachPodGetsAServiceThatFitsThePattern(String pattern, String type, int port, int nodePort) {
    String text = opened(SET, pattern);
    JsonNode spec = object(text, "db-1-external").path("spec");
    assertThat(Json.text(spec, "type")).isEqualTo(type);
    assertThat(spec.at("/ports/0/port").asInt()).isEqualTo(port);
    assertThat(spec.at("/ports/0/nodePort").asInt(0)).isEqualTo(nodePort);
    assertThat(Fields.strings(spec, "selector")).isEqualTo(Map.of(WellKnownKeys.POD_NAME, "db-1"));
    assertThat(check(text)).isEmpty();
    assertThat(opened(text, pattern)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "annotations:",
        "annotations: {}",
        "annotations: {a: b}",
        "annotations: {setkeeper.io/external: wrong}"
      })
  void theAnnotationIsWrittenIntoAnyMetadata(String annotations) {
    assertThat(opened(SET.replace("# mine", "\n  " + annotations), HOSTS)).contains(HOSTS);
  }

  @Test
  void onlyThePortOfMongodIsOpenedForAll() {
    assertThat(object(opened(SET, HOSTS), "db-external").at("/spec/ingress"))
        .hasToString("[{\"ports\":[{\"port\":27017}]}]");
  }

  @Test
  void aNewPodGetsAServiceThatIsAsPrivateAsTheOthers() {
    String scaled =
        opened(SET, HOSTS)
            .replace("replicas: 2", "replicas: 3")
            .replace(
                "type: LoadBalancer",
                "type: LoadBalancer\n  loadBalancerSourceRanges: [10.0.0.0/8]")
            .replace(
                "hostname: db-1.example.org",
                "hostname: db-1.example.org\n    internal: \"true\"\n    name: lb-db-1");
    assertThat(check(scaled)).contains("exposes db-2: external clients");
    JsonNode service = object(modernized(scaled, NetworkSettings.NONE), "db-2-external");
    assertThat(Fields.texts(service, "spec", "loadBalancerSourceRanges"))
        .containsExactly("10.0.0.0/8");
    assertThat(Fields.strings(service, "metadata", "annotations").values())
        .containsExactly("db-2.example.org", "true", "lb-db-2", "db-2.example.org");
  }

  @Test
  void anotherPatternChangesTheServices() {
    assertThat(opened(opened(SET, HOSTS), "m{ordinal}.example.net"))
        .isEqualTo(opened(SET, "m{ordinal}.example.net"));
  }

  @Test
  void noneRemovesTheServicesAndThePolicy() {
    assertThat(opened(opened(SET, HOSTS), "none"))
        .doesNotContain("-external")
        .contains("external: \"none\"");
  }

  @Test
  void servicesThatOutliveTheirHorizonAreNamed() {
    assertThat(check(opened(opened(SET, HOSTS), "external=none")))
        .contains("still expose its pods: db-0-external, db-1-external");
  }

  @Test
  void theAnnotationAloneOpensNothing() {
    assertThat(modernized(annotated(HOSTS), NetworkSettings.NONE)).doesNotContain("-external");
  }

  @ParameterizedTest
  @CsvSource({
    "preferTLS, disabled, has no TLS",
    "--keyFile, --pidfilepath, does not enforce authentication",
    "--bind_ip_all, --transitionToAuth, does not enforce authentication"
  })
  void anUnprotectedSetIsNotOpened(String option, String instead, String lack) {
    assertThatThrownBy(() -> opened(SET.replace(option, instead), HOSTS))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageContaining(lack);
    assertThat(check(annotated(HOSTS).replace(option, instead))).contains(lack);
  }

  @Test
  void checkFindsAFaultyPatternAShortListAndAClosedPolicy() {
    assertThat(check(annotated("db.example.org"))).contains("has no {ordinal}");
    assertThat(check(annotated("a.org,"))).contains("no address for db-1");
    assertThat(
            check(
                opened(SET, HOSTS)
                    .replace("- ports:\n    - port: 27017", "- ports:\n    - port: 1")))
        .contains("blocks external clients");
  }

  private static String named(String text, String names) {
    return modernized(
        text, NetworkSettings.NONE.withMemberNames(Optional.of(RoutableNames.parse(names))));
  }

  @Test
  void routableNamesGetServicesAndCertificateNamesAndNeedNoTls() {
    String text = named(SET.replace(", --tlsMode, preferTLS", ""), "192.0.2.7:{30000+ordinal}");

    assertThat(object(text, "db-1-external").at("/spec/ports/0/nodePort").asInt()).isEqualTo(30001);
    assertThat(Json.text(object(text, "db-external"), "kind")).isEqualTo("NetworkPolicy");
    assertThat(ExternalRoutes.of(bundle(text).sets().findFirst().orElseThrow()).certificateNames())
        .containsExactly("192.0.2.7");
    assertThat(check(text)).isEmpty();
    String grown = text.replace("replicas: 2", "replicas: 3");
    assertThat(check(grown)).contains("exposes db-2");
    assertThat(check(modernized(grown, NetworkSettings.NONE))).isEmpty();
  }

  @Test
  void theServicesOfRoutableNamesAreRemovedOnlyAfterStandby() {
    String text = named(SET, HOSTS);
    String standby = named(text, "standby:" + HOSTS);

    assertThatThrownBy(() -> named(text, "none")).hasMessageContaining("lose contact");
    assertThatThrownBy(() -> opened(text, "none")).hasMessageContaining("routable member names");
    assertThat(standby).contains("db-1-external");
    assertThat(named(standby, "none")).doesNotContain("-external");
  }

  @Test
  void routableNamesDoNotExposeASetWithoutAuthenticationByDefault() {
    assertThatThrownBy(() -> named(SET.replace(" --keyFile, /key,", ""), HOSTS))
        .hasMessageContaining("does not require authentication");
  }
}
