package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The tests of {@code setkeeper tls} and {@code rotate certificates}. A set gets TLS, gets other
 * certificates, requires TLS, and gives it back. Then it gets TLS with a CA of its own.
 *
 * <p>Some steps run only on a sandbox. On a real cluster, the other steps and {@link LifecycleIT}
 * cover the same restarts and reloads.
 */
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
@Tag("both")
@Order(0)
class TlsIT {
  private static final String SECRET = "mongo-tls";
  private static final String NAMES = "*.mongo.tls.svc.cluster.local";

  @RegisterExtension private static final TestSet set = TestSet.inNamespace("tls").build();

  private final Cli setkeeper = set.cli();
  private final Path files = set.directory();

  /** The authority that the members trust. */
  private Authority authority = Authority.rsa();

  @BeforeAll
  void isWhole() {
    set.awaitWhole(3, 3);
  }

  /** As happens to a file that went through a variable, its line feeds are lost. */
  @Test
  @Order(1)
  void aFileThatMongodRefusesStopsAtTheFirstPodAndTheSetContinues() throws Exception {
    String[] on = {"tls", "on", "--secret", SECRET};
    String good = authority.memberPem(NAMES);
    writeSecret(SECRET, good.replaceAll("\\R", " "));

    try (Writer writer = withoutTls().startWriter("stopped")) {
      Run stopped = setkeeper.run(on);
      assertThat(stopped.exitCode()).as(stopped.err()).isEqualTo(1);
      assertThat(stopped.err()).contains("The rollout has stopped", "mongo-2", "setkeeper tls off");
      writer.awaitMore(20);

      writeSecret(SECRET, good);
      setkeeper.killAt("Replacing the pods", on);
      assertThat(setkeeper.ok(on)).contains("--tlsMode preferTLS", "--require");

      Writes.assertFlawless("stopped", writer);
    }
  }

  @Test
  @Order(2)
  void aRenewalThatWasKilledResumesWithoutARestart() throws Exception {
    String[] rotate = renewal();

    withoutARestart(
        "a renewal that was killed",
        () -> {
          setkeeper.killAt("Wrote the new certificate", rotate);
          assertThat(setkeeper.ok(rotate))
              .containsAnyOf("present the new certificate", "have these certificates already");
        });
  }

  @Test
  @Order(3)
  void theMembersGetAnotherCaInSpiteOfInterruptions() throws Exception {
    authority = Authority.rsa();
    String[] rotate = {
      "rotate",
      "certificates",
      "--ca",
      file(authority.pem()),
      "--certificate",
      file(authority.memberPem(NAMES))
    };

    Scenario.underAWriter(
        set,
        "another CA",
        () ->
            assertThat(new Interruptions(set).survivedBy(rotate))
                .contains("Removed the previous CA", "present the new certificate"));
  }

  @Test
  @Tag("sandbox")
  @Order(4)
  @ClusterNeeds(ClusterNeeds.Thing.LOCAL_PODS)
  void clientsWithoutTlsAreShutOutOnRequestAndLetInAgain() throws Exception {
    try (Writer _ = withoutTls().startWriter("shut out")) {
      isNotRequiredBecauseOfTheShop();
      assertThat(setkeeper.ok("tls", "on", "--require", "--ignore-clients")).contains("requireTLS");
    }

    assertThat(setkeeper.ok("tls", "off", "--for-clients")).contains("preferTLS");
  }

  @Test
  @Order(5)
  @ClusterNeeds(ClusterNeeds.Thing.LOCAL_PODS)
  void tlsIsRequiredOnceNoClientIsLeftWithoutIt() throws Exception {
    Scenario requirement =
        () -> {
          Scenario.underAWriter(
              withoutTls(), "TLS is optional", this::isNotRequiredBecauseOfTheShop);
          assertThat(setkeeper.ok("tls", "on", "--require")).contains("--tlsMode requireTLS");
        };

    Scenario.underAWriter(
        Route.inside(set).withTls(authority.clientOptions(files)),
        "TLS required",
        () -> underAWriterAtASandboxsProxies("TLS required, at the proxies", requirement));

    assertThat(Status.pollUntilHealthy(setkeeperWithTls()).path("members")).hasSize(3);
  }

  /** A client without TLS can begin to write once all members accept it again. */
  @Test
  @Order(6)
  void theSetGivesTlsBack() throws Exception {
    underAWriterAtASandboxsProxies(
        "TLS off, at the proxies",
        () -> {
          setkeeper.killAt("restarting them with --tlsMode allowTLS", "tls", "off");
          Scenario.underAWriter(
              withoutTls(),
              "TLS off",
              () -> assertThat(setkeeper.ok("tls", "off")).contains("--tlsMode disabled"));
        });

    set.awaitWhole(3, 3);
  }

  @Test
  @Order(7)
  void aCertificateForAnotherNameIsRefusedBeforeAnythingChanges() {
    writeSecret("other", authority.memberPem("db.example.com"));
    set.awaitReady(3);

    assertThat(set.refused("tls", "on", "--secret", "other").err())
        .contains("lacks the name " + NAMES);
    assertThat(setkeeper.ok("tls", "off")).contains("--tlsMode disabled").doesNotContain("Replac");
  }

  @Test
  @Order(8)
  void aSetGetsACertificateAndTlsInSpiteOfInterruptions() throws Exception {
    var secrets = set.client().secrets().inNamespace(set.namespace());
    secrets.withName(SECRET).delete();
    assertThat(setkeeper.ok("tls", "on", "--dry-run")).contains("1. Create the Secret mongo-ca");
    assertThat(secrets.withName("mongo-ca").get()).isNull();
    setkeeper.killAt("Created the Secret mongo-ca", "tls", "on");

    Scenario.underAWriter(
        set,
        "TLS on",
        () ->
            assertThat(new Interruptions(set).survivedBy("tls", "on"))
                .contains("--tlsMode preferTLS", "--require"));
  }

  @Test
  @Tag("sandbox")
  @Order(9)
  void aRenewedCertificateIsLoadedWithoutARestart() throws Exception {
    String[] rotate = {"rotate", "certificates"};

    withoutARestart(
        "a renewed certificate",
        () -> assertThat(setkeeper.ok(rotate)).contains("present the new certificate"));
  }

  @Test
  @Tag("sandbox")
  @Order(10)
  void aLostCaIsReplacedInTwoCalls() throws Exception {
    set.client().secrets().inNamespace(set.namespace()).withName("mongo-ca").delete();
    assertThat(setkeeper.run("rotate", "certificates").err()).contains("--new-ca");

    Scenario.underAWriter(
        set,
        "a new CA",
        () -> {
          assertThat(setkeeper.ok("rotate", "certificates", "--new-ca")).contains("Give both CAs");
          setkeeper.killAt("Wrote the new certificate", "rotate", "certificates");
          assertThat(setkeeper.ok("rotate", "certificates")).contains("Removed the previous CA");
        });
  }

  private String[] renewal() throws IOException {
    return new String[] {
      "rotate", "certificates", "--certificate", file(authority.memberPem(NAMES))
    };
  }

  private void withoutARestart(String name, Scenario scenario) throws Exception {
    List<String> pods = set.uids();
    List<Integer> restarts = restartsOfTheMongods();

    Scenario.underAWriter(set, name, scenario);

    assertThat(set.uids()).isEqualTo(pods);
    assertThat(restartsOfTheMongods()).isEqualTo(restarts);
  }

  private List<Integer> restartsOfTheMongods() {
    return set.pods().stream()
        .map(pod -> set.restarts(pod.getMetadata().getName(), "mongo"))
        .toList();
  }

  private void isNotRequiredBecauseOfTheShop() {
    assertThat(set.refused("tls", "on", "--require").err())
        .contains("connected without TLS", "(shop)", "--ignore-clients");
  }

  /**
   * Returns the route of the application {@code shop}. It avoids a sandbox's proxies, which add
   * TLS.
   */
  private Route withoutTls() {
    return (set.target().sandbox().isPresent() ? Route.inside(set) : Route.to(set)).named("shop");
  }

  /** A client at a sandbox's proxies keeps working in every mode. A cluster has no such proxies. */
  private void underAWriterAtASandboxsProxies(String name, Scenario scenario) throws Exception {
    if (set.target().sandbox().isPresent()) {
      Scenario.underAWriter(set, name, scenario);
    } else {
      scenario.run();
    }
  }

  /**
   * Returns the command for a set that requires TLS. In a sandbox, it finds the files by itself.
   */
  private Cli setkeeperWithTls() throws IOException {
    return set.target().sandbox().isPresent()
        ? setkeeper
        : setkeeper.with(
            Map.of(
                "MONGO_SSL_ENABLED",
                "true",
                "MONGO_TLS_CA",
                file(authority.pem()),
                "MONGO_TLS_CERT",
                file(authority.memberPem(NAMES))));
  }

  private String file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(files, "tls", ".pem"), content).toString();
  }

  private void writeSecret(String name, String certificate) {
    set.putSecret(name, Map.of("ca.crt", authority.pem(), "tls-combined.pem", certificate));
  }
}
