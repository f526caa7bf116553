package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.FakeSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.SecretEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecretConsumersTest {
  private static final String POD =
      "{\"metadata\": {\"name\": \"%s\"}, \"spec\": {\"containers\": [{%s}], \"volumes\": [%s]}}";
  private static final String PASSWORD =
      "\"env\": [{\"name\": \"P\", \"valueFrom\": {\"secretKeyRef\": {\"name\": \"access\", \"key\": \"password\"}}}]";
  private static final String FILES = "{\"secret\": {\"secretName\": \"access\"}}";

  private final SecretConsumers readers =
      new SecretConsumers(
          FakeSet.described("db", "rs0", 1),
          List.of(
              Json.parse(POD.formatted("db-0", PASSWORD, FILES)),
              Json.parse(POD.formatted("web", PASSWORD, "")),
              Json.parse(POD.formatted("mongos", "\"args\": [\"--keyFile=/k\"]", FILES)),
              Json.parse(
                  POD.formatted(
                      "db2-0",
                      "\"command\": [\"mongod\", \"--tlsCertificateKeyFile\", \"/t\"]",
                      "{\"secret\": {\"secretName\": \"mongo-tls\"}}")),
              Json.parse(
                  POD.formatted("shop", "", "{\"secret\": {\"secretName\": \"mongo-tls\"}}")),
              Json.parse(POD.formatted("other", "", ""))));

  @Test
  void thePodsOfOthersThatUseAnEntryAreNamed() {
    assertThat(readers.of(new SecretEntry("access", "password"))).containsExactly("web", "mongos");
    assertThat(readers.of(new SecretEntry("access", "key"))).containsExactly("mongos");
  }

  /** A client of the set may read the CA in the same Secret. */
  @Test
  void otherServersWithTheSameCertificateAreKnown() {
    assertThat(readers.asCertificate(new SecretEntry("mongo-tls", "ca.crt")))
        .containsExactly("db2-0");
  }

  @Test
  void thoseThatUseItAsTheirKeyFileAreKnown() {
    assertThat(readers.asKeyFile(new SecretEntry("access", "key"))).containsExactly("mongos");
  }
}
