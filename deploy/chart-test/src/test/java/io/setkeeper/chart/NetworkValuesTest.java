package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The test of the chart's values for the network. */
class NetworkValuesTest {
  private static Map<String, ObjectNode> render(String... values) {
    return Chart.render("mongo", "1.34.0", values);
  }

  private static JsonNode ingress(String... values) {
    return render(values).values().stream()
        .filter(object -> object.path("kind").asString().equals("NetworkPolicy"))
        .findFirst()
        .orElseThrow()
        .at("/spec/ingress");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongod.ipv6=true",
        "ipFamilies[0]=IPv4 ipFamilies[1]=IPv6",
        "mongod.args[0]=--ipv6",
        "mongod.args[0]=--ipv6 mongod.ipv6=true"
      })
  void mongodGetsIpv6OnceAndThePolicyLetsItsProbesIn(String values) {
    assertThat(Documents.pod(render(values.split(" ", -1))).at("/containers/0/command").toString())
        .containsOnlyOnce("--ipv6");
    assertThat(ingress(values.split(" ", -1)).findValuesAsString("cidr"))
        .containsExactly("169.254.7.127/32", "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128");
  }

  @ParameterizedTest
  @CsvSource({
    "ipFamilies[0]=IPv6, SingleStack",
    "ipFamilies[0]=IPv6 ipFamilies[1]=IPv4, RequireDualStack"
  })
  void bothServicesGetTheFamilies(String families, String policy) {
    assertThat(render(families.split(" ", -1)).values())
        .filteredOn(object -> object.path("kind").asString().equals("Service"))
        .extracting(it ->
            it.at("/spec/ipFamilies/0").asString() + " " + it.at("/spec/ipFamilyPolicy").asString())
        .containsExactly("IPv6 " + policy, "IPv6 " + policy);
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas=3", "sharding.shards=1"})
  void aNewReleaseOpensTheSidecarsPortOnlyToPrometheus(String values) {
    Release release = Release.installed(values, "monitoring.metrics=true");

    assertThat(openingSidecars(release)).isNotEmpty().allMatch(name -> name.endsWith("-metrics"));
    assertThat(release.objects().values())
        .filteredOn(it -> it.path("kind").asString().equals("Service"))
        .isNotEmpty()
        .allSatisfy(it ->
            assertThat(it.at("/spec/ports").toString())
                .contains("27017")
                .doesNotContain("8427", "setkeeper"));
  }

  @Test
  void anUpgradeKeepsTheSidecarsPortOpenAndSaysHowToCloseIt() {
    String value = "networkPolicy.metricsForClients";
    Release kept = Release.ofOlderChart(value + "=true").upgrade();

    assertThat(openingSidecars(kept)).containsExactly("NetworkPolicy mongo");
    assertThat(kept.notes()).contains(value + "=false");
    Release closed = kept.upgrade(value + "=false").upgrade();
    assertThat(openingSidecars(closed)).isEmpty();
    assertThat(closed.notes()).doesNotContain(value);
  }

  @Test
  void aFurtherShardOpensTheSidecarsPortIfItsClusterDoes() {
    Release grown =
        Release.ofOlderChart("sharding.shards=1", "networkPolicy.metricsForClients=true")
            .upgrade("sharding.shards=2");

    assertThat(openingSidecars(grown))
        .containsExactly(
            "NetworkPolicy mongo-config",
            "NetworkPolicy mongo-shard-0",
            "NetworkPolicy mongo-shard-1");
  }

  /** The policies that name the sidecars' port, or have a rule for pods without any port. */
  private static List<String> openingSidecars(Release release) {
    return release.objects().keySet().stream()
        .filter(name -> name.startsWith("NetworkPolicy "))
        .filter(name ->
            release
                .object(name)
                .at("/spec/ingress")
                .valueStream()
                .filter(rule -> rule.findValue("ipBlock") == null)
                .map(rule -> rule.findValuesAsString("port"))
                .anyMatch(ports -> ports.isEmpty() || ports.contains("8427")))
        .toList();
  }

  @Test
  void thePolicyTakesFurtherPortsAndRules() {
    JsonNode rules =
        ingress(
            "networkPolicy.extraPorts[0]=9216", "networkPolicy.extraIngress[0].ports[0].port=4191");

    assertThat(rules.path(0).findValuesAsString("port")).containsExactly("27017", "15008", "9216");
    assertThat(rules.path(2).findValuesAsString("port")).containsExactly("4191");
  }

  @Test
  void theRulesForIstioAreThereUnlessTheyAreSwitchedOff() {
    assertThat(ingress("networkPolicy.istioAmbient=null")).isEqualTo(ingress());
    assertThat(ingress("networkPolicy.istioAmbient=false").toString())
        .doesNotContain("15008", "ipBlock");
  }
}
