package io.setkeeper.standin.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.standin.raft.RatisInternals.PeerConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PeerConnectionTest {
  private static final RaftNettyServerRequestProto REQUEST =
      RaftNettyServerRequestProto.newBuilder()
          .setRequestVoteRequest(
              RequestVoteRequestProto.newBuilder()
                  .setServerRequest(RaftRpcRequestProto.newBuilder().setCallId(1)))
          .build();

  @Test
  @Timeout(60)
  void nobodyWaitsForTheEndOfAConnectionWhosePeerIsGone() throws Exception {
    var isReporting = new CountDownLatch(1);
    var mayEnd = new CountDownLatch(1);
    try (var peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var connection = PeerConnection.open(address(peer), new RaftProperties());
      var reported =
          connection
              .sendAsync(REQUEST)
              .handle((_, failure) -> {
                isReporting.countDown();
                return failure != null && isOver(mayEnd);
              });
      peer.accept().close();
      isReporting.await(); // the connection's thread now holds the lock that closing needs

      connection.close();

      assertThat(reported).isNotDone();
      mayEnd.countDown();
      assertThat(reported.get()).isTrue();
    }
  }

  private static RaftPeer address(ServerSocket socket) {
    return RaftPeer.newBuilder()
        .setId("peer")
        .setAddress("127.0.0.1:" + socket.getLocalPort())
        .build();
  }

  private static boolean isOver(CountDownLatch latch) {
    try {
      latch.await();
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }
}
