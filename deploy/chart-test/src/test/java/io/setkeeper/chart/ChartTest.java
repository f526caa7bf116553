package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The test that the chart renders what its values ask for. */
class ChartTest {
  private static final String TERM =
      "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].";
  private static final String[] EVERYTHING = {
    "auth.secret=users",
    "tls.secret=certificates",
    "backup.secret=backups",
    "backup.every=6h",
    "backup.resources.limits.memory=1Gi",
    "backup.workVolume.size=200Gi",
    "backup.workVolume.className=ssd",
    "zones.spread=required",
    "zones.tags=true",
    "storage.className=ssd",
    "podManagementPolicy=Parallel",
    "keeper.env.SETKEEPER_LOG_FORMAT=json",
    "keeper.resources.limits.memory=256Mi",
    "mongod.resources.requests.cpu=500m",
    "mongod.args[0]=--wiredTigerCacheSizeGB=2",
    "mongod.pullPolicy=Always",
    "imagePullSecrets[0]=registry",
    "nodeSelector.disk=ssd",
    "tolerations[0].operator=Exists",
    "priorityClassName=high",
    "podAnnotations.note=kept",
    "clusterDomain=example.org",
    TERM + "key=disk",
    TERM + "operator=Exists"
  };

  /**
   * Writes only the fields that a model knows, not the unknown ones that it merely carries along.
   */
  private static final class KnownOnly extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public Boolean hasAnyGetter(MapperConfig<?> config, Annotated annotated) {
      return false;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "replicas=3, BufferSeconds=1 Restarts=0",
    "mongod.args[0]=--setParameter=oplogNetworkTimeoutBufferSeconds=9, Restarts=0 BufferSeconds=9",
    "mongod.image=mongo:4.4, ''",
    "mongod.failoverParameters=false, ''"
  })
  void mongodGetsEachParameterForAQuickFailoverOnce(String value, String expected) {
    String command =
        Documents.pod(Chart.render("mongo", "1.31.0", value))
            .at("/containers/0/command")
            .toString();
    assertThat(
            Pattern.compile("(BufferSeconds|Restarts)=\\d")
                .matcher(command)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "auth.secret=users, true",
    "mongod.args[0]=--setParameter=enableLocalhostAuthBypass=true, false",
    "mongod.args[0]=--keyFile=/etc/own/key, false",
    "mongod.args[0]=--config=/etc/own/mongod.conf, false"
  })
  void theLocalhostExceptionIsOffUnlessTheUsersOptionsMayNeedIt(String value, boolean isOff) {
    JsonNode pod = Documents.pod(Chart.render("mongo", "1.31.0", value));

    assertThat(pod.at("/containers/0/command").toString().contains("LocalhostAuthBypass=false"))
        .isEqualTo(isOff);
  }

  /** A null removes the value. */
  @ParameterizedTest
  @CsvSource({
    "replicas: 3, true",
    "mongod: {restartProbe: null}, true",
    "mongod: {restartProbe: false}, false"
  })
  void mongodHasTheRestartProbeAndItsVolumeUnlessItIsDisabled(
      String values, boolean isEnabled, @TempDir Path directory) throws IOException {
    var pod =
        Documents.pod(Chart.render(Files.writeString(directory.resolve("values.yaml"), values)));
    assertThat(pod.at("/containers/0").has("livenessProbe")).isEqualTo(isEnabled);
    assertThat(pod.findValuesAsString("name"))
        .as("the volume, and the mounts of mongod and the sidecar")
        .filteredOn("setkeeper-restart"::equals)
        .hasSize(isEnabled ? 3 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "keeper.image=r.example.org/setkeeper/keeper:1.2, r.example.org/setkeeper/backup:1.2",
    "keeper.image=r.example.org/setkeeper/keeper:1.2@sha256:ab, r.example.org/setkeeper/backup:1.2",
    "keeper.image=r.example.org/setkeeper/keeper@sha256:ab, r.example.org/setkeeper/backup:[0-9].+",
    "backup.image=mirror/backup:3, mirror/backup:3"
  })
  void theProgramOfTheBackupsComesFromTheRegistryOfTheSidecar(String value, String image) {
    assertThat(
            Documents.pod(Chart.render("mongo", "1.31.0", "backup.secret=backups", value))
                .at("/initContainers/0/image")
                .asString())
        .matches(image);
  }

  @Test
  void theImageOfTheBackupsIsNeverGuessed() {
    String sidecar = "keeper.image=r.example.org/mongo-sidecar:1";

    assertThatThrownBy(() -> Chart.render("mongo", "1.31.0", sidecar, "backup.secret=backups"))
        .hasMessageContaining("Set backup.image");
    assertThat(Chart.render("mongo", "1.31.0", sidecar).toString()).doesNotContain("backup");
  }

  @Test
  void anUpgradeWithTheValuesOfAChartWithoutBackupsChangesNothing() {
    assertThat(Chart.render("mongo", "1.31.0", "backup=null"))
        .isEqualTo(Chart.render("mongo", "1.31.0"));
  }

  @Test
  void twoReleasesShareNoNameAndSelectNoPodOfTheOther() {
    Map<String, ObjectNode> orders = Chart.render("orders", "1.34.0", "zones.tags=true");
    Map<String, ObjectNode> users = Chart.render("users", "1.34.0", "zones.tags=true");
    assertThat(orders.keySet()).doesNotContainAnyElementsOf(users.keySet());
    assertThat(orders.toString())
        .isEqualTo(users.toString().replace("users", "orders"))
        .contains("\"role\":\"orders\"", "role=orders,environment=test")
        .doesNotContain("\"role\":\"mongo\"");
  }

  @Test
  void whatIsSwitchedOffIsNotThere() {
    assertThat(
            Chart.render(
                "mongo",
                "1.34.0",
                "networkPolicy.enabled=false",
                "disruptionBudget=false",
                "primaryService=false",
                "zones.spread=none"))
        .hasSize(5)
        .allSatisfy(
            (name, object) -> assertThat(object.toString()).doesNotContain("ffinity", "topology"));
  }

  @Test
  void labelsOfOnesOwnSelectEverywhere() {
    Map<String, ObjectNode> objects =
        Chart.render("mongo", "1.34.0", "labels.app=db", "labels.tier=back");
    assertThat(objects.values().toString())
        .doesNotContain("environment")
        .doesNotContain("\"role\"");
    assertThat(Documents.pod(objects).at("/initContainers/0/env/0/value").asString())
        .isEqualTo("app=db,tier=back");
  }

  @Test
  void everyFieldIsOneThatKubernetesHas() {
    JsonMapper known = JsonMapper.builder().annotationIntrospector(new KnownOnly()).build();
    KubernetesSerialization models = new KubernetesSerialization();
    Chart.render("mongo", "1.34.0", EVERYTHING)
        .forEach((name, object) -> {
          Object typed = models.unmarshal(object.toString());
          JsonNode again = known.readTree(known.writeValueAsString(typed));
          // The model adds fields to the PVCs that their position already implies.
          again
              .at("/spec/volumeClaimTemplates")
              .forEach(pvc -> ((ObjectNode) pvc).remove(List.of("apiVersion", "kind")));
          assertThat(again).as(name).isEqualTo(object);
        });
  }

  @Test
  void everyFileThatIsNamedIsMounted() {
    ObjectNode pod = Documents.pod(Chart.render("mongo", "1.34.0", EVERYTHING));
    assertThat(pod.path("volumes").findValuesAsString("name"))
        .containsExactly(
            "keeper-token",
            "kube-root-ca.crt",
            "setkeeper-restart",
            "key",
            "keeper-key",
            "tls",
            "backup-program",
            "backup-work");
    assertMounted(pod.at("/initContainers/0"), "keeper-key", "key");
    assertMounted(
        pod.at("/initContainers/2"),
        "mongo-persistent-storage",
        "keeper-key",
        "tls",
        "backup-program",
        "backup-work");
    assertMounted(
        pod.at("/initContainers/3"), "keeper-token", "setkeeper-restart", "keeper-key", "tls");
    assertMounted(
        pod.at("/containers/0"), "mongo-persistent-storage", "setkeeper-restart", "key", "tls");
    assertMounted(
        pod.at("/containers/1"),
        "mongo-persistent-storage",
        "keeper-key",
        "tls",
        "backup-program",
        "backup-work");
  }

  @Test
  void seedingCanBeTurnedOff() {
    assertThat(
            Documents.pod(Chart.render("mongo", "1.31.0", "backup.secret=b", "backup.seed=false"))
                .path("initContainers")
                .values())
        .map(it -> it.path("name").asString())
        .containsExactly("backup-program");
  }

  /** A sidecar with TLS can't reach a mongod that does not accept it yet. */
  @Test
  void theSidecarsUseTlsOnlyWhenEveryMongodAcceptsIt() {
    assertThat(tls("tls.mode=allowTLS")).contains("allowTLS").doesNotContain("MONGO_SSL_ENABLED");
    assertThat(tls("tls.mode=preferTLS")).contains("preferTLS", "MONGO_SSL_ENABLED");
  }

  @Test
  void anUpgradeWithTheValuesOfAnOlderChartStillRequiresTls() {
    assertThat(tls("tls.mode=null")).isEqualTo(tls("tls.mode=requireTLS")).contains("requireTLS");
  }

  private static String tls(String mode) {
    return Documents.pod(Chart.render("mongo", "1.34.0", "tls.secret=certificates", mode))
        .toString();
  }

  private static void assertMounted(JsonNode container, String... volumes) {
    JsonNode mounts = container.path("volumeMounts");
    assertThat(mounts.findValuesAsString("name")).containsExactly(volumes);
    assertThat(container.path("command").values())
        .filteredOn(word -> word.asString().startsWith("/"))
        .allMatch(path -> isIn(mounts, path.asString()));
    assertThat(container.path("env").findValuesAsString("value"))
        .filteredOn(value -> value.startsWith("/"))
        .allMatch(path -> isIn(mounts, path));
  }

  private static boolean isIn(JsonNode mounts, String path) {
    return mounts.findValuesAsString("mountPath").stream()
        .anyMatch(directory -> path.startsWith(directory + "/"));
  }

  @Test
  void helmHasNothingToComplainOf() {
    LintResult lint = new Helm(Chart.DIRECTORY).lint().strict().call();
    assertThat(lint.isFailed()).as(() -> lint.getMessages().toString()).isFalse();
  }
}
