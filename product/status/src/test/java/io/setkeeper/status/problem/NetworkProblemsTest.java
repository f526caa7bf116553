package io.setkeeper.status.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class NetworkProblemsTest {
  private static Optional<Diagnostic> problem(String address, String options) {
    JsonNode pod =
        Objects.read(
            """
            metadata: {name: tea-0}
            spec: {containers: [{name: mongod, image: mongo, command: [mongod, --replSet, rs0, %s]}]}
            status: {podIP: '%s'}
            """
                .formatted(options, address));
    return NetworkProblems.of(Objects.set(List.of(pod)), pod);
  }

  @Test
  void aPodWithAnIpv6AddressNeedsTheOptionAndWaitingIsOfNoUse() {
    Diagnostic problem = problem("fd00::5", "--bind_ip_all").orElseThrow();

    assertThat(problem.remedy()).startsWith("Start mongod with --ipv6 in statefulset/tea");
    assertThat(problem.lasting()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10.0.0.5 | --bind_ip_all",
        "fd00::5 | --bind_ip_all, --ipv6",
        "fd00::5 | --config, /etc/unknown.conf"
      })
  void aMongodThatMayListenOnItsPodsAddressHasNoProblem(String address, String options) {
    assertThat(problem(address, options)).isEmpty();
  }
}
