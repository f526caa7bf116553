package io.setkeeper.operations.sharding.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.operations.sharding.ConversionReason;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ConversionChecksTest {
  private final ObservedSet seen = FakeSet.example();
  private final ObjectNode pod = seen.podObjects().getFirst().asObject();
  private List<Member> further = List.of();

  private List<String> obstacles(int release, int features, boolean isSuspended) {
    Compatibility versions =
        new Compatibility(new MongoVersion(release, 0), new MongoVersion(features, 0), false);
    Mongod.InSet primary = seen.primary().orElseThrow();
    ObservedSet set =
        new ObservedSet(
            seen.statefulSet(),
            "mongo",
            seen.snapshot()
                .withMongods(
                    Map.of(
                        "db-0", primary.withConfig(primary.config().plus(further)).with(versions))),
            seen.status(),
            List.of(pod));
    return new ConversionChecks(set, set.view().template(ConfigMaps.NONE))
        .obstacles(isSuspended).stream().map(it -> it.code().name()).toList();
  }

  private ObjectNode annotations() {
    return Json.with(seen.statefulSet(), "metadata", "annotations");
  }

  @Test
  void theNewPartsMustHavePulledTheReleaseOfTheSet() {
    ConversionChecks checks = new ConversionChecks(seen, seen.view().template(ConfigMaps.NONE));

    assertThat(checks.otherRelease(List.of("5.0.3", "5.0.31"))).isEmpty();
    assertThat(checks.otherRelease(List.of("5.0.3", "8.3.7")))
        .contains(
            ConversionReason.OTHER_RELEASE.with(
                new MongoVersion(5, 0), new MongoVersion(8, 3), seen.image()));
  }

  @Test
  void theSetNeedsMongoDb7AndAFinishedUpgrade() {
    assertThat(obstacles(7, 7, false)).isEmpty();
    assertThat(obstacles(6, 6, false)).containsExactly("OLD_RELEASE");
    assertThat(obstacles(8, 7, false)).containsExactly("OLD_FEATURES");
  }

  @Test
  void aToolThatWouldRemoveTheRoleMustBeSuspended() {
    annotations().put("meta.helm.sh/release-name", "db");
    assertThat(obstacles(8, 8, false)).containsExactly("KEPT_BY");
    annotations().put("chart.setkeeper.io/applied-values", "{}");
    assertThat(obstacles(8, 8, false)).isEmpty();
    annotations().put("argocd.argoproj.io/tracking-id", "db:apps");
    assertThat(obstacles(8, 8, false)).containsExactly("KEPT_BY");
    assertThat(obstacles(8, 8, true)).isEmpty();
  }

  @Test
  void allObstaclesAreNamedAtOnce() {
    annotations()
        .put(Annotations.PAUSED, "true")
        .put(Annotations.EXTERNAL, "db-{ordinal}.example.org:443");
    seen.statefulSet()
        .withArray("/spec/template/spec/containers/0/command")
        .add("--clusterAuthMode=x509");

    assertThat(obstacles(8, 8, false)).containsExactly("PAUSED", "HORIZONS", "X509");
  }

  @Test
  void anArbiterIsRefused() {
    further = List.of(Member.arbiter(1, new HostPort("db-1", 27017)));

    assertThat(obstacles(8, 8, false)).containsExactly("ARBITERS");
  }

  @Test
  void aFirstUserIsRefusedIfTheEntryPointWouldCreateIt() {
    ObjectNode mongod = seen.statefulSet().withObject("/spec/template/spec/containers/0");
    mongod.putArray("env").addObject().put("name", "MONGO_INITDB_ROOT_USERNAME").put("value", "a");
    assertThat(obstacles(8, 8, false)).isEmpty();

    mongod.set("args", mongod.remove("command"));
    assertThat(obstacles(8, 8, false)).containsExactly("INIT_DATA");
  }
}
