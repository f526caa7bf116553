package io.setkeeper.status.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The sidecars' changes that MongoDB refuses. */
class RefusalProblemsTest {
  private static final String INITIATING = "Initiating rs0 with tea-0";
  private static final String REFUSED =
      INITIATING + ": these pods answer -> refused: 93 No host maps to this node";

  private static Optional<Diagnostic> problem(
      String service, String domain, String decision, boolean formed) {
    MongoSet mongo =
        new MongoSet(
            "default", "tea", "rs0", 1, 0, service, domain, "mongod", 27017, false, false,
            List.of());
    SetObjects set = Objects.set(List.of(), Objects.event("tea", "InitiateOnce", REFUSED));
    return new RefusalProblems(set, mongo, Optional.of("cluster.local")).of(decision, formed);
  }

  @Test
  void anInitiationUnderTheNamesOfAnotherServiceNamesBoth() {
    Diagnostic problem = problem("tea-client", "cluster.local", INITIATING, false).orElseThrow();

    assertThat(problem.cause())
        .contains("names do not resolve", "from the Service tea,", "use tea-client");
    assertThat(problem.remedy()).startsWith("Set KUBERNETES_MONGO_SERVICE_NAME to tea");
    assertThat(problem.lasting()).isTrue();
  }

  @Test
  void anInitiationUnderNamesOfAnotherDomainNamesBoth() {
    Diagnostic problem = problem("tea", "example.org", INITIATING, false).orElseThrow();

    assertThat(problem.cause()).contains("domain is cluster.local", "sidecars use example.org");
    assertThat(problem.remedy()).startsWith("Set KUBERNETES_CLUSTER_DOMAIN to cluster.local");
  }

  @Test
  void anyOtherRefusalIsShownAsMongodbSaysIt() {
    assertThat(problem("tea", "cluster.local", INITIATING, false).map(Diagnostic::cause))
        .contains(
            "MongoDB refuses a change: 93 No host maps to this node (Initiating rs0 with tea-0)");
  }

  @Test
  void aRefusalOfAnEarlierChangeIsOver() {
    assertThat(problem("tea", "cluster.local", "Waiting for tea-0", true)).isEmpty();
  }
}
