package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OwnNameCheckTest {
  private final List<HostPort> attempts = new ArrayList<>();
  private final List<EventRecorder.Note> events = new ArrayList<>();
  private CompletableFuture<Optional<String>> result =
      CompletableFuture.completedFuture(Optional.of("Connect timed out"));
  private Pod pod = Sets.pod(0).withClusterHost(HostPort.parse("mongo-0.inside:27017"));
  private Instant now = Instant.EPOCH;
  private boolean isShown;
  private final OwnNameCheck check =
      new OwnNameCheck(this::connect, events::add, it -> isShown = it, () -> now);

  private CompletableFuture<Optional<String>> connect(HostPort name) {
    attempts.add(name);
    return result;
  }

  private void pass(int minutes) {
    for (int i = 0; i < 6 * minutes; i++) {
      check.taken(Sets.rests(Sets.snapshot(List.of(pod), Sets.inSet(0, MemberState.PRIMARY))), now);
      now = now.plusSeconds(10);
    }
  }

  @Test
  void theThirdFailureInARowIsReportedUntilAnAttemptSucceeds() {
    pass(2);
    assertThat(events).isEmpty();
    assertThat(isShown).isFalse();

    pass(1);
    assertThat(events)
        .singleElement()
        .extracting(EventRecorder.Note::text)
        .asString()
        .contains("pod/mongo-0", Sets.host(0) + ": Connect timed out");
    assertThat(isShown).isTrue();

    result = CompletableFuture.completedFuture(Optional.empty());
    pass(1);
    assertThat(isShown).isFalse();
  }

  @Test
  void theReportStaysWhileTheMemberCannotFindItself() {
    pass(3);

    Mongod removed = new Mongod.Removed(Optional.empty(), new OpTime(1, 1, 1));
    check.taken(Sets.rests(Sets.snapshot(List.of(pod), removed)), now);

    assertThat(isShown).isTrue();
  }

  @Test
  void theEventIsRepeatedOnlyBeforeKubernetesForgetsIt() {
    pass(60);

    assertThat(attempts).hasSize(60);
    assertThat(events).hasSize(2);
  }

  @Test
  void aPassNeitherWaitsForAnAttemptNorBeginsASecondOne() {
    result = new CompletableFuture<>();
    pass(5);

    assertThat(attempts).hasSize(1);
  }

  @Test
  void aMemberWithoutARoutableNameIsNotTested() {
    pod = Sets.pod(0);
    pass(5);

    assertThat(attempts).isEmpty();
  }

  @Test
  void aNameThatTheMemberDoesNotHaveYetIsNotTested() {
    pod = Sets.pod(0).withHost(HostPort.parse("mongo-0.example.org:27017"));
    pass(5);

    assertThat(attempts).isEmpty();
  }

  @Test
  void anAttemptSucceedsOnlyWhileSomethingListens() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket listening = new ServerSocket(0, 1, loopback);
        Socket bound = new Socket()) {
      bound.bind(new InetSocketAddress(loopback, 0));
      String host = loopback.getHostAddress();

      assertThat(OwnNameCheck.connect(new HostPort(host, listening.getLocalPort())).join())
          .isEmpty();
      assertThat(OwnNameCheck.connect(new HostPort(host, bound.getLocalPort())).join()).isPresent();
    }
  }
}
