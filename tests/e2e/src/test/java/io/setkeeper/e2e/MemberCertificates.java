package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.TestSet;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bson.Document;

/** The certificate of the reference set, as its Secret and its members have it. */
record MemberCertificates(ReferenceSet shop) {
  private static final String ENTRY = "tls-combined.pem";
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  /** Types a command that renews the certificate, and waits until the members present it. */
  void renewWith(Terminal terminal, String command) throws Exception {
    Instant former = expiry();
    FutureTask<String> said = new FutureTask<>(() -> terminal.type(command));
    Thread.startVirtualThread(said);
    TestSet.patiently("a renewed certificate")
        .until(() -> said.isDone() || expiry().isAfter(former));
    refreshMounts();
    assertThat(said.get()).contains("present the new certificate");
  }

  /** Makes a renewal due, and runs the CronJob's Job ahead of its schedule. */
  void renewByTheCronJob(Terminal terminal) throws Exception {
    Instant former = expiry();
    age();
    terminal.type("kubectl create job renewal --from=cronjob/shop-maintain -n shop");
    TestSet set = shop.members();
    var job = set.client().batch().v1().jobs().inNamespace(set.namespace()).withName("renewal");
    // The CronJob keeps only its latest Job, so a scheduled run would delete this one.
    job.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"ownerReferences\": null}}");
    var status =
        TestSet.patiently("the end of the Job")
            .until(
                () -> job.require().getStatus(),
                it -> it.getSucceeded() != null || it.getFailed() != null);
    assertThat(status.getSucceeded())
        .as(() -> terminal.run("kubectl logs job/renewal -n shop").all())
        .isEqualTo(1);
    assertThat(expiry()).isAfter(former);
    refreshMounts();
    TestSet.patiently("the renewed certificate on all members").until(this::isServed);
    assertThat(shop.events("CertificateRenewed")).isNotEmpty();
    job.delete();
  }

  /** When the certificate in the Secret expires. */
  private Instant expiry() throws IOException {
    return stored().getNotAfter().toInstant();
  }

  /** Replaces the certificate in the Secret with a copy that has 100 of its 730 days left. */
  private void age() throws IOException, OperatorCreationException {
    X509CertificateHolder former = stored();
    Instant until = Instant.now().plus(Duration.ofDays(100));
    var copy =
        new X509v3CertificateBuilder(
            former.getIssuer(),
            former.getSerialNumber(),
            Date.from(until.minus(Duration.ofDays(730))),
            Date.from(until),
            former.getSubject(),
            former.getSubjectPublicKeyInfo());
    for (var id : former.getExtensions().getExtensionOIDs()) {
      copy.addExtension(former.getExtension(id));
    }
    Object ca = parse(shop.secret("shop-ca", "tls.key"));
    PrivateKey key =
        new JcaPEMKeyConverter()
            .getPrivateKey(
                ca instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) ca);
    String algorithm = key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
    StringWriter aged = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(aged)) {
      writer.writeObject(copy.build(new JcaContentSignerBuilder(algorithm).build(key)));
    }
    String entry =
        CERTIFICATE.matcher(shop.secret("shop-tls", ENTRY)).replaceFirst(aged.toString().strip());
    TestSet set = shop.members();
    var _ =
        set.client()
            .secrets()
            .inNamespace(set.namespace())
            .withName("shop-tls")
            .edit(it -> it.edit().withStringData(Map.of(ENTRY, entry)).build());
  }

  /** Makes the kubelets update the mounted Secrets now, instead of within 90 seconds. */
  private void refreshMounts() {
    String patch =
        "{\"metadata\": {\"annotations\": {\"e2e.setkeeper/refreshed\": \"%s\"}}}"
            .formatted(Instant.now());
    for (Pod pod : shop.members().pods()) {
      var _ =
          shop.members().client().resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }
  }

  /** Whether every member presents the certificate of the Secret. */
  boolean isServed() throws IOException {
    return shop.members().pods().stream().map(this::servedExpiry).allMatch(expiry()::equals);
  }

  private Instant servedExpiry(Pod pod) {
    try (Mongods fresh = shop.members().mongods().copy()) {
      return fresh
          .probe(pod)
          .runCommand(new Document("serverStatus", 1))
          .get("security", Document.class)
          .getDate("SSLServerCertificateExpirationDate")
          .toInstant();
    } catch (MongoException busy) {
      return Instant.MIN;
    }
  }

  private X509CertificateHolder stored() throws IOException {
    return (X509CertificateHolder)
        parse(
            CERTIFICATE
                .matcher(shop.secret("shop-tls", ENTRY))
                .results()
                .findFirst()
                .orElseThrow()
                .group());
  }

  private static Object parse(String pem) throws IOException {
    try (PEMParser parser = new PEMParser(new StringReader(pem))) {
      return parser.readObject();
    }
  }
}
