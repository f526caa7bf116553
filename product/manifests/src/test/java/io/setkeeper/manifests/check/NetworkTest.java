package io.setkeeper.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.modernize.Modernizer;
import io.setkeeper.manifests.modernize.Note;
import io.setkeeper.manifests.modernize.Result;
import io.setkeeper.manifests.modernize.Runs;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.network.Mesh;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What check says about a set with IPv6 or in a mesh, and what modernize does. */
class NetworkTest {
  private static final String SET =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {clusterIP: None, selector: {app: db}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        volumeClaimTemplates: [{metadata: {name: data}}]
        template:
          metadata: {labels: {app: db}, annotations: {}}
          spec:
            containers:
            - name: mongo
              image: mongo:8.0
              command: [mongod, --replSet, rs0, --bind_ip_all]
              ports: [{name: mongodb, containerPort: 27017}]
              volumeMounts: [{name: data, mountPath: /data/db}]
            - name: sidecar
              image: setkeeper/keeper:1.0
              env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=db}]
      """;
  private static final String AMBIENT = namespace("labels: {istio.io/dataplane-mode: ambient}");
  private static final String PLAIN_RULE = "{from: [{podSelector: {}}], ports: [{port: 27017}]}";
  private static final String PROBES = "{from: [{ipBlock: {cidr: 169.254.7.127/32}}]}";
  private static final NetworkSettings IPV6 = new NetworkSettings(true, false, List.of());

  private static String namespace(String marks) {
    return "---\n{apiVersion: v1, kind: Namespace, metadata: {name: default, %s}}\n"
        .formatted(marks);
  }

  private static String policy(String spec) {
    return """
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db}
    spec: {podSelector: {matchLabels: {app: db}}, %s}
    """
        .formatted(spec);
  }

  private static String families(String fields) {
    return SET.replace("clusterIP: None", "clusterIP: None, " + fields);
  }

  private static List<String> check(String text) {
    Bundle bundle = new Bundle(List.of(ParsedFile.of("db.yaml", text)), "default");
    return Checks.run(Scope.ofFiles(bundle, Optional.empty())).stream()
        .map(it ->
            "%s %s %s. %s".formatted(it.severity(), it.code().label(), it.cause(), it.remedy()))
        .toList();
  }

  private static Result modernize(String text, NetworkSettings wish) {
    ModernizeOptions options = Runs.PLAIN.withNetwork(wish);
    return Modernizer.modernize(List.of(new Source("db.yaml", text)), options);
  }

  private static String modernized(String text, NetworkSettings wish) {
    return modernize(text, wish).files().getFirst().text();
  }

  private static JsonNode ingress(String text) {
    return ParsedFile.of("db.yaml", text).trees().stream()
        .filter(tree -> tree.path("kind").asString().equals("NetworkPolicy"))
        .findFirst()
        .orElseThrow()
        .at("/spec/ingress");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ipFamilies: [IPv6] | error ipv6 | no member reaches another | true",
        "ipFamilies: [IPv6, IPv4] | warning ipv6 | the kubelet's probe | true",
        "ipFamilies: [IPv4, IPv6] | warning ipv6 | refuses the clients | false",
        "ipFamilyPolicy: RequireDualStack | warning ipv6 | refuses the clients | false"
      })
  void aServiceWithIpv6NeedsTheOptionAndGetsItIfThatFamilyIsTheFirst(
      String fields, String kind, String problem, boolean isAdded) {
    assertThat(check(families(fields)))
        .singleElement()
        .asString()
        .contains(kind, problem, "Start mongod with --ipv6");
    assertThat(modernized(families(fields), NetworkSettings.NONE).contains("--ipv6"))
        .isEqualTo(isAdded);
    assertThat(check(modernized(families(fields), IPV6))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ipFamilies: [IPv4]", "ipFamilyPolicy: PreferDualStack"})
  void withoutASignOfIpv6MongodStaysAsItIs(String fields) {
    assertThat(check(families(fields))).isEmpty();
    assertThat(modernized(families(fields), NetworkSettings.NONE))
        .doesNotContain("--ipv6", Mesh.PROBES_IPV6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--bind_ip, 0.0.0.0", "--ipv6, '--bind_ip=localhost,0.0.0.0'"})
  void aMongodThatIsBoundToAllIpv4AddressesIsBoundToAll(String options) {
    String text = families("ipFamilies: [IPv6]").replace("--bind_ip_all", options);

    assertThat(check(text)).singleElement().asString().contains("--bind_ip_all in place of");
    assertThat(modernized(text, NetworkSettings.NONE))
        .containsOnlyOnce("--ipv6")
        .containsOnlyOnce("--bind_ip_all")
        .doesNotContain("0.0.0.0");
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void aConfigFileMaySwitchIpv6OnOrOff(boolean isOn, int findings) {
    String text =
        families("ipFamilies: [IPv6]")
                .replace("--bind_ip_all", "--bind_ip_all, --config, /etc/db/conf")
                .replace("/data/db}", "/data/db}, {name: conf, mountPath: /etc/db}")
                .replace(
                    "containers:",
                    "volumes: [{name: conf, configMap: {name: db}}]\n      containers:")
            + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: db}, data: {conf: 'net: {ipv6: %s}'}}\n"
                .formatted(isOn);

    assertThat(check(text)).hasSize(findings);
    assertThat(modernize(text, NetworkSettings.NONE).findings()).isEmpty();
  }

  @Test
  void aNoteSaysHowASetWithBothFamiliesIsRolledOut() {
    assertThat(modernize(families("ipFamilies: [IPv4, IPv6]"), IPV6).notes())
        .extracting(Note::what)
        .anyMatch(note -> note.contains("only IPv4 until all pods are replaced"));
    assertThat(modernize(SET, IPV6).notes())
        .extracting(Note::what)
        .noneMatch(note -> note.contains("IPv4"));
  }

  @Test
  void theAddedPolicyStillHoldsWhenTheNamespaceJoinsAnAmbientMesh() {
    String onIpv4 = modernized(SET, NetworkSettings.NONE);
    String ipv6 = families("ipFamilies: [IPv6]");

    assertThat(check(onIpv4 + AMBIENT)).isEmpty();
    assertThat(check(modernized(ipv6, NetworkSettings.NONE) + AMBIENT)).isEmpty();
    assertThat(modernized(onIpv4, IPV6)).containsOnlyOnce(Mesh.PROBES_IPV6);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ingress: [" + PLAIN_RULE + "]",
        "ingress: [{ports: [{port: mongodb}, {port: 15008, protocol: UDP}]}]",
        "ingress: [" + PLAIN_RULE + ", " + PROBES + "]",
        "ingress: ["
            + PLAIN_RULE
            + ", {from: [{podSelector: {matchLabels: {app: shop}}}], ports: [{port: 15008}]}]",
        "policyTypes: [Egress], egress: [{ports: [{port: 27017}]}]"
      })
  void aPolicyWithoutTheTunnelCutsAnAmbientSetApartUntilItIsModernized(String spec) {
    String text = SET + policy(spec);

    assertThat(check(text)).isEmpty();
    assertThat(modernized(text, NetworkSettings.NONE)).contains(policy(spec));
    assertThat(check(text + AMBIENT))
        .first()
        .asString()
        .contains("error network-policy", "cuts the members off", "port 15008");
    assertThat(modernize(text + AMBIENT, NetworkSettings.NONE).findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{cidr: 169.254.0.0/16} | 0",
        "{cidr: 0.0.0.0/0} | 0",
        "{cidr: 0.0.0.0/0, except: [169.254.0.0/16]} | 1",
        "{cidr: 169.254.7.0/26} | 1",
        "{cidr: '::/0'} | 1",
        "{cidr: nonsense/8} | 1"
      })
  void theProbesOfAnAmbientSetNeedARuleForTheirAddress(String block, int warnings) {
    String rules =
        "ingress: [{from: [{podSelector: {}}], ports: [{port: 15000, endPort: 28000}]}, {from: [{ipBlock: %s}]}]"
            .formatted(block);

    assertThat(check(SET + AMBIENT + policy(rules)))
        .hasSize(warnings)
        .allMatch(it -> it.startsWith("warning network-policy") && it.contains("169.254.7.127"));
  }

  @Test
  void theLabelOfThePodsWinsOverThatOfTheNamespace() {
    String text = SET + policy("ingress: [" + PLAIN_RULE + ", " + PROBES + "]");
    String labels = "labels: {app: db, istio.io/dataplane-mode: %s}";

    assertThat(check(text.replace("labels: {app: db}", labels.formatted("ambient")))).hasSize(1);
    assertThat(check(text.replace("labels: {app: db}", labels.formatted("none")) + AMBIENT))
        .isEmpty();
  }

  @Test
  void aPolicyForTheWholeNamespaceIsNamedButNotChanged() {
    String policy =
        policy("ingress: [" + PLAIN_RULE + "]").replace("{matchLabels: {app: db}}", "{}");
    Result result =
        modernize(SET + AMBIENT + policy, new NetworkSettings(false, false, List.of(9216)));

    assertThat(result.files().getFirst().text()).contains(policy);
    assertThat(result.findings()).anyMatch(it -> it.isError() && it.cause().contains("15008"));
    assertThat(result.notes()).anyMatch(it -> it.what().contains("allow port 9216 yourself"));
  }

  @Test
  void aPolicyThatAlsoSelectsOtherPodsIsNotChanged() {
    String set =
        SET.replace(
            "labels: {app: db}, annotations", "labels: {app: db, stage: test}, annotations");
    String policy = policy("ingress: [" + PLAIN_RULE + "]").replace("{app: db}", "{stage: test}");

    assertThat(modernized(set + AMBIENT + policy, NetworkSettings.NONE)).contains(policy);
  }

  @Test
  void aPolicyWithExpressionsMayAllowTheTunnel() {
    String other =
        policy("ingress: [{ports: [{port: 15008}]}]")
            .replace("{name: db}", "{name: mesh}")
            .replace("matchLabels: {app: db}", "matchExpressions: [{key: app, operator: Exists}]");

    assertThat(
            check(SET + AMBIENT + policy("ingress: [" + PLAIN_RULE + ", " + PROBES + "]") + other))
        .singleElement()
        .asString()
        .startsWith("warning network-policy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"      - {", "      initContainers:\n      - {restartPolicy: Always, "})
  void aNewPolicyLeavesAPortForUdpOpenAndARuleForTcpDoesNot(String container) {
    String text =
        SET
            + container
            + "name: statsd, image: statsd, ports: [{containerPort: 9125, protocol: UDP}]}\n";

    assertThat(ingress(modernized(text, NetworkSettings.NONE)).toString())
        .contains("{\"ports\":[{\"port\":9125,\"protocol\":\"UDP\"}]}");
    assertThat(check(text + policy("ingress: [" + PLAIN_RULE + ", {ports: [{port: 9125}]}]")))
        .singleElement()
        .asString()
        .contains("it closes port 9125/UDP");
  }

  @Test
  void aPortForUdpNeedsNoRuleForTcp() {
    String text =
        SET
            + "      - {name: statsd, image: statsd, ports: [{containerPort: 9125, protocol:"
            + " UDP}]}\n"
            + policy("ingress: [" + PLAIN_RULE + ", {ports: [{port: 9125, protocol: UDP}]}]");

    assertThat(check(text)).isEmpty();
  }

  @Test
  void onAClusterWithIpv6OptionsThatTheFilesDontShowMayHaveTheSwitch() {
    NetworkSettings cluster = new NetworkSettings(false, true, List.of());
    String hidden =
        SET.replace(
            "command: [mongod, --replSet, rs0, --bind_ip_all]",
            "command: [sh, -c, 'exec mongod --replSet rs0 --bind_ip_all $FLAGS']\n"
                + "        envFrom: [{configMapRef: {name: elsewhere}}]");

    assertThat(modernized(SET, cluster)).contains("--ipv6");
    assertThat(modernized(hidden, cluster)).doesNotContain("--ipv6");
    assertThat(modernize(hidden, cluster).notes()).anyMatch(it -> it.what().contains("--ipv6"));
  }

  @Test
  void furtherPortsAreAllowedForMongodsClientsOnly() {
    NetworkSettings wish = new NetworkSettings(false, false, List.of(9216, 4143));
    String own = SET + policy("ingress: [" + PLAIN_RULE + ", {ports: [{port: 80}]}]");

    assertThat(ingress(modernized(SET, wish)).at("/0/ports").findValuesAsString("port"))
        .containsExactly("27017", "15008", "9216", "4143");
    assertThat(ingress(modernized(own, wish)).findValuesAsString("port"))
        .containsExactly("27017", "9216", "4143", "80");
  }

  @Test
  void theRuleForTheProbesDoesNotCountForAnExporter() {
    String text =
        SET
            + "      - {name: exporter, image: exporter, ports: [{containerPort: 9216}]}\n"
            + policy("ingress: [" + PLAIN_RULE + ", " + PROBES + "]");

    assertThat(check(text)).singleElement().asString().contains("it closes port 9216");
  }

  @Test
  void linkerdDeliversAnOpaquePortAtItsOwn() {
    String text =
        SET
            + namespace(
                "annotations: {linkerd.io/inject: enabled, config.linkerd.io/opaque-ports:"
                    + " '25,27000-27100', config.beta.linkerd.io/proxy-enable-native-sidecar:"
                    + " 'true'}")
            + policy("ingress: [" + PLAIN_RULE + "]");

    assertThat(check(text)).singleElement().asString().contains("error", "Linkerd", "port 4143");
    assertThat(modernize(text, NetworkSettings.NONE).findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "labels: {istio-injection: enabled} | sidecar.istio.io/nativeSidecar |"
            + " sidecar.istio.io/inject: 'false'",
        "labels: {istio.io/rev: stable} | sidecar.istio.io/nativeSidecar | proxy.istio.io/config:"
            + " 'terminationDrainDuration: 60s'",
        "annotations: {linkerd.io/inject: enabled} |"
            + " config.beta.linkerd.io/proxy-enable-native-sidecar | linkerd.io/inject: disabled"
      })
  void aProxyThatMayStopBeforeTheSwitchoverIsNamedWithItsAnnotation(
      String marks, String remedy, String alternative) {
    String text = SET + namespace(marks);

    assertThat(check(text)).singleElement().asString().contains("warning service-mesh", remedy);
    for (String annotation : List.of(remedy + ": 'true'", alternative)) {
      assertThat(check(text.replace("annotations: {}", "annotations: {" + annotation + "}")))
          .isEmpty();
    }
  }
}
