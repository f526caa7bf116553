package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ApiErrorsTest {
  @Test
  void aWriteWithoutAnAnswerMayHaveBeenCarriedOut() {
    ApiException failure =
        ApiErrors.explained(
            "update",
            Kind.CONFIG_MAP,
            "shop",
            "mongo-setkeeper",
            new KubernetesClientException("Operation failed", new IOException("timed out")));

    assertThat(failure.outcome()).isInstanceOf(Outcome.Unknown.class);
    assertThat(failure.getMessage()).contains("can't be reached", "timed out");
  }
}
