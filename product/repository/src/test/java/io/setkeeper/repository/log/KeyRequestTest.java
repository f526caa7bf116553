package io.setkeeper.repository.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeyRequestTest {
  private final KeyRequest request =
      new KeyRequest(KeyRequest.Action.ADD, true, "new", List.of("shop/db"));

  @Test
  void onlyARequestThatIsSignedWithThePodsPasswordIsAccepted() {
    assertThat(KeyRequest.parse(request.line("present"), "present")).contains(request);
    assertThat(KeyRequest.parse(request.line("other"), "present")).isEmpty();
    assertThat(KeyRequest.parse(request.line("present").replace("ADD", "REMOVE"), "present"))
        .isEmpty();
  }

  @Test
  void anEarlierVersionDoesNotTakeItForASearch() {
    assertThat(LogProtocol.query(request.line("present"), "present")).isEmpty();
  }
}
