package io.setkeeper.operations.security.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.KeyDelivery;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.KeyFileAccess;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.operations.FollowingManifest;
import io.setkeeper.operations.PatchSeries;
import io.setkeeper.testkit.kubernetes.StrategicMerge;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests of the changes of a pod template, as the API server merges them. */
class AuthPatchTest {
  private static PodTemplate read(JsonNode spec) {
    return new PodTemplate(spec, ConfigMaps.NONE);
  }

  private static JsonNode with(JsonNode spec, KeyDelivery delivery, AuthMode... modes) {
    ObjectNode template = Json.object().set("spec", spec.deepCopy());
    for (AuthMode mode : modes) {
      ObjectNode patch =
          new PodAuthentication("users", delivery).patch(read(template.path("spec")), mode);
      ObjectNode next = StrategicMerge.patched(template, patch);
      FollowingManifest.assertFollows(Aspect.AUTHENTICATION, template, next);
      template = next;
    }
    return template.path("spec");
  }

  private static JsonNode pod(String mongod) {
    return Json.parse(
        "{'containers': [{'name': 'mongo', %s}, {'name': 'sidecar', 'image': 'setkeeper/keeper'}]}"
            .formatted(mongod)
            .replace('\'', '"'));
  }

  /** Otherwise the next {@code helm upgrade} would replace the pods again. */
  @ParameterizedTest
  @ValueSource(strings = {"disabled", "requireTLS"})
  void itMakesThePodsThatTheChartMakes(String tls) throws IOException {
    JsonNode chart = PatchSeries.chartPod(tls);

    JsonNode open = with(chart, KeyDelivery.COPY, AuthMode.TRANSITION, AuthMode.OFF);

    assertThat(open.toString())
        .doesNotContain("/key", "keeper-key", ":\"key\"", "MONGODB_", "ToAuth");
    assertThat(with(open, KeyDelivery.COPY, AuthMode.TRANSITION, AuthMode.REQUIRED))
        .isEqualTo(chart);
  }

  /** Kubernetes then knows the former revision again. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "'command': ['mongod', '--replSet', 'rs0']",
        "'args': ['--replSet=rs0']",
        "'command': ['sh', '-c', 'exec mongod --replSet rs0']"
      })
  void theWayBackEndsWhereItBegan(String command) {
    JsonNode open = pod("'image': 'mongo', " + command);
    KeyDelivery delivery = KeyDelivery.of(read(open));

    JsonNode required = with(open, delivery, AuthMode.TRANSITION, AuthMode.REQUIRED);

    assertThat(PodAuthentication.modeOf(read(required))).isEqualTo(AuthMode.REQUIRED);
    assertThat(PodAuthentication.keyOf(read(required))).contains(new SecretEntry("users", "key"));
    assertThat(new KeyFileAccess(required, read(required).member().orElseThrow()).fault())
        .isEmpty();
    assertThat(with(required, delivery, AuthMode.TRANSITION, AuthMode.OFF)).isEqualTo(open);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          MOUNT               | 'image': 'mongo', 'command': ['mongod']
          COPY_FOR_IMAGE_USER | 'image': 'mongo'
          COPY                | 'image': 'mongo', 'securityContext': {'runAsUser': 1000}
          COPY                | 'image': 'percona/percona-server-mongodb'
          COPY                | 'image': 'acme/db', 'command': ['mongod']
          """)
  void theKeyBelongsToMongodsUser(KeyDelivery delivery, String mongod) {
    assertThat(KeyDelivery.of(read(pod(mongod + ", 'args': ['--replSet=rs0']"))))
        .isEqualTo(delivery);
  }

  @Test
  void aKeyOfTheUsersOwnStaysAndAuthYieldsToTheTransition() {
    String mongod = "'image': 'mongo', 'args': ['--replSet=rs0', '%s', '--keyFile=/own']";

    assertThat(with(pod(mongod.formatted("--auth")), KeyDelivery.COPY, AuthMode.TRANSITION))
        .isEqualTo(pod(mongod.formatted("--transitionToAuth")));
  }

  @Test
  void thePatchesAreTheExpectedOnes() throws IOException {
    PatchSeries chart = PatchSeries.ofChart();
    for (AuthMode mode : List.of(AuthMode.OFF, AuthMode.TRANSITION, AuthMode.REQUIRED)) {
      chart.apply(new PodAuthentication("users", KeyDelivery.COPY).patch(chart.pod(), mode));
    }
    chart.check("auth-chart");
    PatchSeries plain = new PatchSeries(pod("'image': 'mongo', 'args': ['--replSet=rs0']"));
    for (KeyDelivery delivery : KeyDelivery.values()) {
      for (AuthMode mode : List.of(AuthMode.TRANSITION, AuthMode.OFF)) {
        plain.apply(new PodAuthentication("users", delivery).patch(plain.pod(), mode));
      }
    }
    plain.check("auth-plain");
  }
}
