package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.mongodb.connection.MongodAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SourceClientRequestsTest {
  private static int status(Join.Phase phase, Socket source, Socket asked) {
    Mongod.InSet own = Sets.inSet(0, MemberState.PRIMARY);
    Member member = Member.newcomer(9, new HostPort("127.0.0.1", source.getLocalPort()));
    Snapshot snapshot =
        Sets.snapshot(Sets.pods(), own.withConfig(own.config().plus(List.of(member))))
            .withRecord(
                new PersistedState.Initiated("1", "id", 9)
                    .with(new Join(phase, List.of(), List.of(), Set.of())));
    return new SourceClientRequests(() -> Optional.of(snapshot), MongodAccess.OPEN)
        .receive("127.0.0.1:" + asked.getLocalPort())
        .status();
  }

  /** Reserves a port, on which nothing listens. */
  private static Socket closedPort() throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
    return socket;
  }

  @Test
  void onlyASourceMemberOfAnUnfinishedMigrationIsAsked() throws IOException {
    try (Socket source = closedPort();
        Socket other = closedPort()) {
      assertThat(status(Join.Phase.TAKE_OVER, source, source)).as("it is down").isEqualTo(503);
      assertThat(status(Join.Phase.TAKE_OVER, source, other)).isEqualTo(400);
      assertThat(status(Join.Phase.FINISHED, source, source)).isEqualTo(400);
    }
  }
}
