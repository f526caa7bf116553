package io.setkeeper.mongodb;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.testkit.MongoWire;
import io.setkeeper.testkit.TcpServer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;
import org.bson.BsonDocument;

/** A fake mongod on a real socket. The wire protocol is real, and the test provides the answers. */
public final class FakeMongod implements Closeable {
  /** The answers to one client. */
  public interface Conversation {
    /** The whole reply. An error has {@code ok: 0}, a code and a message. */
    BsonDocument answer(BsonDocument command);
  }

  /** The start of a conversation with a client that has connected. */
  public interface Host {
    Conversation greet(Socket client);
  }

  private final TcpServer server;
  private final HostPort address;
  private final List<BsonDocument> asked = new CopyOnWriteArrayList<>();
  private final Set<String> opQueries = ConcurrentHashMap.newKeySet();

  private FakeMongod(ServerSocket socket, Host host) {
    address = new HostPort(socket.getInetAddress().getHostAddress(), socket.getLocalPort());
    server = new TcpServer(socket, client -> talk(client, host.greet(client)));
  }

  /** Starts a fake mongod on a free port of the address. */
  public static FakeMongod start(ServerSocketFactory sockets, String address, Host host) {
    try {
      return new FakeMongod(
          sockets.createServerSocket(0, 50, InetAddress.getByName(address)), host);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static FakeMongod start(Host host) {
    return start(ServerSocketFactory.getDefault(), "127.0.0.1", host);
  }

  public HostPort address() {
    return address;
  }

  /** Every command that arrived, except for the driver's heartbeats. */
  public List<BsonDocument> asked() {
    return asked;
  }

  /** The names of the commands that arrived as OP_QUERY, including heartbeats. */
  Set<String> opQueries() {
    return opQueries;
  }

  /** The state that a probe returns, once there is an answer. A busy machine may be slow. */
  public Mongod askedBy(Mongods mongods) {
    return await()
        .atMost(1, MINUTES)
        .until(
            () -> mongods.ask(address()),
            answer ->
                !(answer instanceof Mongod.Unknown(String why, boolean refused, _)
                    && why.equals("no answer in time")));
  }

  /** Closes all sockets, as the kernel does for a killed process. */
  public void kill() {
    close();
  }

  @Override
  public void close() {
    server.close();
  }

  private void talk(Socket client, Conversation conversation) throws IOException {
    while (true) {
      MongoWire.Request request = MongoWire.read(client.getInputStream());
      BsonDocument command = request.command();
      if (request.isOpQuery()) {
        opQueries.add(command.getFirstKey());
      }
      if (!isHeartbeat(command)) {
        asked.add(command);
      }
      if (command.containsKey("maxAwaitTimeMS")) {
        awaitTheEnd(client);
      }
      MongoWire.reply(client.getOutputStream(), request, conversation.answer(command));
    }
  }

  /**
   * Holds a heartbeat until the client disconnects, because nothing changes here that it could
   * report.
   */
  private static void awaitTheEnd(Socket client) throws IOException {
    while (client.getInputStream().read() >= 0) {
      // the driver sends nothing while it waits
    }
    throw new IOException("the client went");
  }

  private static boolean isHeartbeat(BsonDocument command) {
    return Set.of("hello", "ismaster", "isMaster").contains(command.getFirstKey())
        && !command.containsKey("lsid");
  }
}
