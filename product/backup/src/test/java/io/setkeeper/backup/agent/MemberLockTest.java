package io.setkeeper.backup.agent;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoException;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.testkit.MongoWire;
import io.setkeeper.testkit.TcpServer;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class MemberLockTest {
  private static final BsonDocument ANSWER =
      BsonDocument.parse(
          """
          {ok: 1, setName: "rs0", setVersion: 1, ismaster: true, isWritablePrimary: true,
           maxWireVersion: 21, minWireVersion: 0}
          """);

  private static void disconnectAtUnlock(Socket client) throws IOException {
    while (true) {
      MongoWire.Request request = MongoWire.read(client.getInputStream());
      if (request.command().containsKey("fsyncUnlock")) {
        return;
      }
      MongoWire.reply(client.getOutputStream(), request, ANSWER);
    }
  }

  @Test
  void afterAFailedUnlockTheWatchStopsWithoutUsingTheClosedClient() throws Exception {
    CompletableFuture<Thread> watching = new CompletableFuture<>();
    CompletableFuture<MemberLock.Cause> objection = new CompletableFuture<>();
    List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    try (TcpServer mongod = TcpServer.start(MemberLockTest::disconnectAtUnlock)) {
      HostPort address = new HostPort("127.0.0.1", mongod.port());
      MemberLock lock =
          new MemberLock(
              address,
              MongodAccess.OPEN,
              address,
              false,
              () -> {
                watching.complete(Thread.currentThread());
                return Optional.of(objection.join());
              });
      Thread watch = watching.get(1, MINUTES);
      watch.setUncaughtExceptionHandler((_, e) -> uncaught.add(e));

      assertThatThrownBy(lock::close).isInstanceOf(MongoException.class);
      objection.complete(MemberLock.MEMBER_NEEDED);

      assertThat(watch.join(Duration.ofMinutes(1))).isTrue();
      assertThat(uncaught).isEmpty();
    }
  }
}
