package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests of {@code setkeeper tls} and {@code rotate certificates}. A set that runs without TLS
 * gets it, gets other certificates, and gives it back.
 */
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class TlsIT {
  private static final String SECRET = "mongo-tls";
  private static final String NAMES = "*.mongo.tls.svc.cluster.local";

  private MongoSet set;
  private Authority authority;

  @BeforeAll
  void apply(@TempDir Path folder) throws IOException {
    set = Recipe.applied("tls", folder);
    authority = Authority.in(folder);
    set.apply(certificates(authority));
    set.awaitWhole(3, 3);
  }

  @AfterAll
  void end() {
    if (set != null) {
      set.close();
    }
  }

  @Test
  @Order(1)
  void aSetGetsTlsInSpiteOfInterruptions() throws Exception {
    Story.underAWriter(
        set,
        "TLS on",
        () ->
            assertThat(new Interruptions(set).survivedBy("tls", "on", "--secret", SECRET))
                .contains("preferTLS"));
  }

  @Test
  @Order(2)
  void aRenewedCertificateIsLoadedWithoutARestart(@TempDir Path folder) throws Exception {
    Path renewed = Files.writeString(folder.resolve("tls.pem"), authority.issue(NAMES));
    String[] rotate = {"rotate", "certificates", "--certificate", renewed.toString()};
    List<String> pods = set.uids();
    Story.underAWriter(
        set,
        "a renewed certificate",
        () -> {
          Setkeeper.of(set).killAt("Wrote the new certificate", rotate);
          assertThat(Setkeeper.of(set).ok(rotate))
              .containsAnyOf("show the new certificate", "have these certificates already");
        });

    assertThat(set.uids()).isEqualTo(pods);
  }

  @Test
  @Order(3)
  void theMembersGetAnotherCaInSpiteOfInterruptions(@TempDir Path folder) throws Exception {
    Authority other = Authority.in(folder);
    Path ca = Files.writeString(folder.resolve("ca.pem"), other.pem());
    Path certificate = Files.writeString(folder.resolve("tls.pem"), other.issue(NAMES));
    String[] rotate = {
      "rotate", "certificates", "--ca", ca.toString(), "--certificate", certificate.toString()
    };

    Story.underAWriter(
        set,
        "another CA",
        () ->
            assertThat(new Interruptions(set).survivedBy(rotate))
                .contains("show the new certificate"));
  }

  @Test
  @Order(4)
  void clientsWithoutTlsAreShutOutOnlyOnRequest() {
    Setkeeper setkeeper = Setkeeper.of(set);
    // With this, the test is connected itself, and without TLS.
    set.awaitWhole(3, 3);

    Run.Result refused = setkeeper.run(List.of("tls", "on", "--require"));

    assertThat(refused.errors()).contains("connected without TLS", "--shut-out");
    assertThat(setkeeper.ok("tls", "on", "--require", "--shut-out")).contains("requireTLS");
  }

  @Test
  @Order(5)
  void theSetGivesTlsBack() throws Exception {
    Setkeeper setkeeper = Setkeeper.of(set);
    assertThat(setkeeper.ok("tls", "off", "--for-clients")).contains("preferTLS");
    Story.underAWriter(
        set, "TLS off", () -> assertThat(setkeeper.ok("tls", "off")).contains("disabled"));

    set.awaitWhole(3, 3);
  }

  private static Secret certificates(Authority authority) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(SECRET)
        .endMetadata()
        .withStringData(
            Map.of("ca.crt", authority.pem(), "tls-combined.pem", authority.issue(NAMES)))
        .build();
  }
}
