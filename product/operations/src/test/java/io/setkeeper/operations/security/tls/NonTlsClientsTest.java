package io.setkeeper.operations.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.operations.security.tls.TlsClient.NonTlsClients;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with the lines that MongoDB 5.0 writes with preferTLS. */
class NonTlsClientsTest {
  private static final String ACCEPTED =
      """
      {"t":{"$date":"2026-12-21T01:00:00.000+00:00"},"s":"I","c":"NETWORK","id":22943,"ctx":"listener","msg":"Connection accepted","attr":{"remote":"%s","uuid":"a","connectionId":1,"connectionCount":1}}
      """;
  private static final String PLAIN =
      """
      {"t":{"$date":"2026-12-21T01:00:00.001+00:00"},"s":"I","c":"NETWORK","id":23838,"ctx":"conn1","msg":"SSL mode is set to 'preferred' and connection to remote is not using SSL.","attr":{"connectionId":1,"remote":"%s"}}
      """;
  private static final String METADATA =
      """
      {"t":{"$date":"2026-12-21T01:00:00.002+00:00"},"s":"I","c":"NETWORK","id":51800,"ctx":"conn1","msg":"client metadata","attr":{"remote":"%s","client":"conn1","doc":{"application":{"name":"%s"},"driver":{"name":"nodejs","version":"6.0"}}}}
      """;
  private static final String ENDED =
      """
      {"t":{"$date":"2026-12-21T01:00:01.000+00:00"},"s":"I","c":"NETWORK","id":22944,"ctx":"conn1","msg":"Connection ended","attr":{"remote":"%s","uuid":"a","connectionId":1,"connectionCount":0}}
      """;

  private static String of(String lines, String client) {
    return lines.replace("%s", client);
  }

  @Test
  void aClientWithoutTlsIsNamedWithItsApplication() {
    String client = "10.0.0.7:40000";
    String log = of(ACCEPTED + PLAIN, client) + METADATA.formatted(client, "shop");

    assertThat(NonTlsClients.in(log)).contains(List.of("10.0.0.7 (shop)"));
  }

  @Test
  void clientsWithTlsAndThoseThatLeftAreNotNamed() {
    String log =
        of(ACCEPTED, "10.0.0.8:40000") + of(ACCEPTED + PLAIN + ENDED, "10.0.0.9:40000") + "cut {\"";

    assertThat(NonTlsClients.in(log)).contains(List.of());
  }

  @Test
  void aQuietLogCantTell() {
    assertThat(NonTlsClients.in(of(PLAIN, "10.0.0.7:40000"))).isEmpty();
  }

  @Test
  void aLogThatGoesToAFileCantTell() {
    assertThat(NonTlsClients.in("")).isEmpty();
  }

  @Test
  void aClientThatConnectsAfterTheLogHasBecomeQuietIsNamed() {
    String log = of(ACCEPTED, "10.0.0.8:40000") + of(PLAIN, "10.0.0.7:40000");

    assertThat(NonTlsClients.in(log)).contains(List.of("10.0.0.7"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"setkeeper", "setkeeper-backup"})
  void setkeepersOwnProgramsAreNotNamed(String program) {
    String client = "10.0.0.7:40000";

    assertThat(NonTlsClients.in(of(ACCEPTED + PLAIN, client) + METADATA.formatted(client, program)))
        .contains(List.of());
  }
}
