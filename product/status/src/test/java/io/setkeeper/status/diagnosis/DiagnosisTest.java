package io.setkeeper.status.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.Validity;
import io.setkeeper.status.problem.DirectoryTarget;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.testkit.Authority;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class DiagnosisTest {
  private static final Authority OWN = Authority.named("own");
  private static final Authority OTHER = Authority.named("other");
  private static final PodTemplate POD =
      new PodTemplate(
          JsonMapper.shared()
              .readTree(
                  """
                  {"containers": [
                    {"name": "mongo", "image": "mongo:8.0",
                     "command": ["mongod", "--replSet=db", "--tlsMode=requireTLS", "--keyFile=/auth/key",
                       "--tlsCAFile=/tls/ca.crt", "--tlsCertificateKeyFile=/tls/tls-combined.pem"],
                     "envFrom": [{"configMapRef": {"name": "tuning"}},
                       {"secretRef": {"name": "extra", "optional": true}}],
                     "volumeMounts": [{"name": "tls", "mountPath": "/tls"},
                       {"name": "auth", "mountPath": "/auth"}]},
                    {"name": "setkeeper", "image": "setkeeper/keeper", "env": [
                      {"name": "SETKEEPER_KEY_FILE", "value": "/auth/key"},
                      {"name": "MONGODB_PASSWORD",
                       "valueFrom": {"secretKeyRef": {"name": "db-auth", "key": "password"}}}]}],
                   "volumes": [{"name": "tls", "secret": {"secretName": "db-tls"}},
                     {"name": "auth",
                      "secret": {"secretName": "db-auth", "items": [{"key": "k", "path": "key"}]}}]}
                  """),
          ConfigMaps.NONE);

  private final Map<String, ObjectNode> objects = new HashMap<>();
  private ContainerVariables.Sources api = (_, name) -> Optional.ofNullable(objects.get(name));
  private List<StartingPod> starting = List.of();

  @BeforeEach
  void intactObjects() {
    store("tuning", Map.of());
    store("db-auth", Map.of("k", "abcdefgh", "password", "secret"));
    Json.with(store("db-ca", Map.of("tls.crt", OWN.pem())), "metadata", "annotations")
        .put("setkeeper.io/ca-of", "db");
    storeTls(OWN.pem(), OWN.memberPem("db"));
  }

  @Test
  void intactSecretsAndARotationToAnotherCaAreNoProblems() {
    assertThat(running(OWN, OWN, OWN)).isEmpty();

    storeTls(OWN.pem() + OTHER.pem(), OTHER.memberPem("db"));
    assertThat(running(OWN, OWN, OTHER)).isEmpty();
  }

  @Test
  void anExternalIssuerGetsAWarningUntilAnActiveSecretHasSettled() {
    Json.with(store("db-tls", Map.of()), "metadata", "annotations")
        .put("cert-manager.io/issuer-name", "vault");
    assertThat(issuerWarning(POD)).contains("Issuer vault gets a new CA", "setkeeper modernize");

    PodEditor editor = PodEditor.ofCopy(POD);
    PodTls.mountActiveSecret(editor);
    assertThat(issuerWarning(editor.pod())).contains("db-tls-active is missing");

    ObjectNode active =
        store(
            "db-tls-active", Map.of("ca.crt", OWN.pem(), "tls-combined.pem", OWN.memberPem("db")));
    storeTls(OWN.pem(), OTHER.memberPem("db"));
    assertThat(issuerWarning(editor.pod())).contains("keep their previous certificate");

    storeTls(OWN.pem(), OWN.memberPem("db"));
    assertThat(issuerWarning(editor.pod())).isEmpty();

    Json.with(active, "metadata", "annotations")
        .put(Annotations.TLS_SWITCH_AT, "2030-01-01T00:00:00Z");
    assertThat(issuerWarning(editor.pod())).contains("at 2030-01-01", "switch-at=now");
  }

  private String issuerWarning(PodTemplate pod) {
    return new IssuerWarning(
            new RemedyCommands(new DirectoryTarget(), "shop"), new ObjectLookup(api), pod)
        .at(Instant.now())
        .map(it -> String.join(" ", it.lines()))
        .orElse("");
  }

  @Test
  void missingObjectsAndKeysAreNamed() {
    objects.remove("tuning");
    store("db-auth", Map.of());
    store("db-tls", Map.of("ca.crt", OWN.pem()));

    assertThat(running(OWN))
        .contains(
            "ConfigMap tuning does not exist",
            "db-auth has no key k,",
            "db-auth has no key password",
            "db-tls has no key tls-combined.pem");
  }

  @Test
  void anObjectThatMayNotBeReadIsNotMissing() {
    api =
        (_, _) -> {
          throw new ApiException(403, "forbidden");
        };

    assertThat(running(OWN)).isEmpty();
  }

  @Test
  void aDeletedTlsSecretIsReissuedOnlyFromTheCaInUse() {
    objects.remove("db-tls");

    assertThat(running(OWN))
        .containsOnlyOnce("db-tls does not exist")
        .contains("setkeeper rotate certificates statefulset/db --state /srv/box");
    assertThat(running(OTHER)).contains("Apply its manifest").doesNotContain("rotate");
  }

  @Test
  void anotherCaIsFoundBeforeAnyPodRestarts() {
    storeTls(OTHER.pem(), OTHER.memberPem("db"));

    assertThat(running(OWN, OWN, OWN))
        .contains("will fail the TLS handshake", "rotate certificates")
        .doesNotContain("delete");
  }

  @Test
  void theRemedyForAnotherCaRestartsTheMinority() {
    storeTls(OTHER.pem(), OTHER.memberPem("db"));

    assertThat(running(OWN, OWN, OTHER))
        .containsSubsequence("rotate certificates", "kubectl delete pod db-2 -n shop");
    assertThat(running(OWN, OTHER, OTHER))
        .contains("kubectl delete pod db-0 -n shop")
        .doesNotContain("rotate");
  }

  @Test
  void aRemedyThatRepairsTheSecretAlsoRestartsThePodsThatAreStarting() {
    starting = starting("db-2", POD, false);
    String restart = "kubectl delete pod db-2 -n shop";
    assertThat(running(OWN, OWN)).isEmpty();

    storeTls(OWN.pem(), OTHER.memberPem("db"));
    assertThat(running(OWN, OWN)).containsSubsequence("rotate certificates", restart);

    storeTls(OTHER.pem(), OTHER.memberPem("db"));
    assertThat(running(OWN, OWN)).containsSubsequence("rotate certificates", restart);

    objects.remove("db-ca");
    assertThat(running(OWN, OWN)).containsSubsequence("restore the previous content", restart);
  }

  @Test
  void oneCommandRestartsThePodsWithTheOtherCaAndThoseThatAreStarting() {
    storeTls(OTHER.pem(), OTHER.memberPem("db"));
    starting = starting("db-3", POD, false);

    assertThat(running(OWN, OWN, OTHER))
        .containsOnlyOnce("kubectl delete pod")
        .contains("kubectl delete pod db-2 db-3 -n shop");
  }

  @Test
  void aSilentPodThatIsReadyOrUsesAnotherSecretIsNotRestarted() {
    storeTls(OTHER.pem(), OTHER.memberPem("db"));

    starting = starting("db-2", POD, true);
    assertThat(running(OWN, OWN)).contains("rotate certificates").doesNotContain("db-2");

    String spec = POD.spec().toString().replace("db-tls", "router-tls");
    starting =
        starting(
            "db-2", new PodTemplate(JsonMapper.shared().readTree(spec), ConfigMaps.NONE), false);
    assertThat(running(OWN, OWN)).contains("rotate certificates").doesNotContain("db-2");
  }

  private static List<StartingPod> starting(String name, PodTemplate template, boolean isReady) {
    String pod =
        """
        {"metadata": {"name": "%s"}, "spec": %s,
         "status": {"containerStatuses": [{"name": "mongo", "ready": %s}]}}
        """
            .formatted(name, template.spec(), isReady);
    return StartingPod.ofSilent(new PodObject(JsonMapper.shared().readTree(pod)), ConfigMaps.NONE)
        .stream()
        .toList();
  }

  @Test
  void withoutTheOriginalCaARestartOfTheMajorityIsAnnouncedAsDowntime() {
    storeTls(OTHER.pem(), OTHER.memberPem("db"));
    objects.remove("db-ca");

    assertThat(running(OWN, OWN, OTHER))
        .contains("restore the previous content", "downtime: kubectl delete pod db-0 db-1 -n shop");
  }

  @Test
  void aCertificateThatNoPodCouldUseIsNamed() {
    storeTls(OWN.pem(), OTHER.memberPem("db"));
    assertThat(running(OWN)).contains("has not signed the certificate in tls-combined.pem");

    storeTls("nonsense", OWN.memberPem("db"));
    assertThat(running(OWN)).contains("ca.crt has no -----BEGIN CERTIFICATE-----");

    storeTls(OWN.pem(), OWN.issue("db", "db", Instant.now().minusSeconds(5)).combinedPem());
    assertThat(running(OWN)).contains("expired at", "rotate certificates");
  }

  @Test
  void aRejectedPasswordIsRotatedOnlyIfTheKeyFileWorks() {
    assertThat(
            text(List.of(new Server("db-0", POD, Optional.empty(), Optional.empty(), true, false))))
        .contains("secret/db-auth: MongoDB on db-0 rejects", "rotate password");
    assertThat(
            text(List.of(new Server("db-0", POD, Optional.empty(), Optional.empty(), true, true))))
        .contains("key file is rejected by db-0")
        .doesNotContain("rotate");
  }

  @Test
  void withIntactSecretsAFailurePointsToTheCallersSettings() {
    assertThat(
            failing("its certificate is not accepted (no path)", AccessFailure.WRONG_CERTIFICATE))
        .contains("the TLS handshake fails", "no path", "MONGO_TLS_CA");
    assertThat(failing("it rejects the credentials", AccessFailure.WRONG_CREDENTIALS))
        .contains("authentication fails", "MONGODB_PASSWORD");
  }

  @Test
  void aCertificateIsAnnouncedAMonthAheadWithTheRemedyForItsIssuer() {
    assertThat(expiring(31, Json.object())).doesNotContain("certificate expires");
    assertThat(expiring(1, Json.object()))
        .contains(
            "certificate expires in 24h", "Renew it: setkeeper rotate certificates statefulset/db");
    objects.remove("db-ca");
    assertThat(expiring(1, Json.object())).contains("--certificate FILE");
  }

  @Test
  void aShortLivedCertificateIsAnnouncedOnlyWhenItsScheduledRenewalIsLate() {
    ObjectNode maintained = Json.object();
    Json.with(maintained, "metadata", "annotations")
        .put(MaintenanceAnnotations.SCHEDULE, "@hourly")
        .put(MaintenanceAnnotations.CERTIFICATE_LIFETIME, "30d");
    assertThat(expiring(9, maintained)).doesNotContain("certificate expires");
    assertThat(expiring(4, maintained)).contains("certificate expires in 4d");
  }

  @Test
  void theOwnCaIsAnnouncedAYearAhead() {
    assertThat(expiring(366, Json.object())).isEmpty();
    assertThat(expiring(364, Json.object())).contains("CA expires in 364d", "--new-ca");
  }

  /** The warnings some days before the certificate and its CA expire. */
  private String expiring(int days, ObjectNode statefulSet) {
    Instant end = Validity.ofAuthority(new CertificateText("ca", OWN.pem())).orElseThrow().until();
    String pem = OWN.issue("db", "db", end).combinedPem();
    storeTls(OWN.pem(), pem);
    Server server =
        new Server(
            "db-0",
            POD,
            Optional.empty(),
            Optional.of(new CertificateText("served", pem)),
            false,
            false);
    Subject subject =
        new Subject("statefulset", "db", new RemedyCommands(new DirectoryTarget(), "shop"));
    return new Diagnosis(subject, new ObjectLookup(api), List.of(POD), List.of(server), starting)
        .certificate(statefulSet, end.minus(Duration.ofDays(days))).warnings().stream()
            .flatMap(it -> it.lines().stream())
            .collect(Collectors.joining("\n"));
  }

  private String failing(String why, AccessFailure access) {
    return text(
        List.of(
            new Server(
                "db-0",
                POD,
                Optional.of(new Mongod.Unknown(why, false, access)),
                Optional.empty(),
                false,
                false)));
  }

  private String running(Authority... issuers) {
    return text(
        IntStream.range(0, issuers.length)
            .mapToObj(i ->
                new Server(
                    "db-" + i,
                    POD,
                    Optional.empty(),
                    Optional.of(new CertificateText("served", issuers[i].memberPem("db"))),
                    false,
                    false))
            .toList());
  }

  private String text(List<Server> servers) {
    Subject subject =
        new Subject("statefulset", "db", new RemedyCommands(new DirectoryTarget(), "shop"));
    return Problems.grouped(
            new Diagnosis(subject, new ObjectLookup(api), List.of(POD), servers, starting)
                .problems(Instant.now()))
        .stream()
        .flatMap(it -> it.lines().stream())
        .collect(Collectors.joining("\n"));
  }

  private void storeTls(String ca, String certificate) {
    store("db-tls", Map.of("ca.crt", ca, "tls-combined.pem", certificate));
  }

  private ObjectNode store(String name, Map<String, String> data) {
    ObjectNode object = Json.object();
    data.forEach(object.putObject("stringData")::put);
    objects.put(name, object);
    return object;
  }
}
