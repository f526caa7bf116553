package io.setkeeper.remote.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.model.Kind;
import java.net.URI;
import org.junit.jupiter.api.Test;

class RefTest {
  /** The server refuses such a name, with its own words. */
  @Test
  void aNameThatIsNoDnsLabelStaysOneSegmentOfThePath() {
    Ref ref = Ref.to(Kind.STATEFUL_SET, "straße 5", "../tea?a=b");

    assertThat(URI.create(ref.path()).getRawPath())
        .isEqualTo("/apis/apps/v1/namespaces/stra%C3%9Fe%205/statefulsets/..%2Ftea%3Fa%3Db");
  }
}
