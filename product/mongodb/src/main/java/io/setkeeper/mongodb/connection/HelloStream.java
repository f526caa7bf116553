package io.setkeeper.mongodb.connection;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.connection.ServerDescription;
import com.mongodb.event.ServerDescriptionChangedEvent;
import com.mongodb.event.ServerListener;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.mongodb.tls.TlsContext;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stream of what one mongod reports about its set in hello. This needs no authentication. From
 * 4.4 on, the server pushes each change at once. Before 4.4, it is asked every two seconds.
 */
public final class HelloStream implements AutoCloseable {
  private static final Duration EVERY = Duration.ofSeconds(2);

  private final MongoClient client;

  /** A message about the mongod. */
  public sealed interface News {
    /**
     * The mongod's hello.
     *
     * @param set the set that it is in; empty if it is in none
     * @param configVersion the version of its config, 0 if it has none
     * @param self the member that it is
     * @param members the members that clients can see: all except hidden ones, sorted
     * @param primary the primary that it sees
     * @param writable whether it is the primary itself
     */
    record Hello(
        Optional<String> set,
        int configVersion,
        Optional<HostPort> self,
        List<HostPort> members,
        Optional<HostPort> primary,
        boolean writable)
        implements News {
      public Hello {
        members = List.copyOf(members);
      }
    }

    /** The mongod does not answer. */
    record Silence(Mongod.Unknown failure) implements News {}
  }

  /**
   * Starts to watch a mongod.
   *
   * @param address its address, as seen from here
   * @param name the host name that its certificate must have, if it uses TLS
   * @param access TLS for the mongod; the credentials are not used
   * @param onNews called from any thread when the mongod reports a change, stops answering, or
   *     answers again
   * @throws IllegalArgumentException if one of the TLS settings is invalid
   */
  public HelloStream(HostPort address, String name, MongodAccess access, Consumer<News> onNews) {
    Optional<TlsContext> tls = access.tls().map(TlsContext::of);
    this.client =
        ClientFactory.watch(
            new MongodAddress(address, name), tls, EVERY, listener(tls.isPresent(), onNews));
  }

  private static ServerListener listener(boolean overTls, Consumer<News> onNews) {
    return new ServerListener() {
      @Override
      public void serverDescriptionChanged(ServerDescriptionChangedEvent event) {
        ServerDescription now = event.getNewDescription();
        Throwable error = now.getException();
        if (now.isOk()) {
          onNews.accept(hello(now));
        } else if (error instanceof MongoException e) {
          MongoException why = Failures.answered(e) ? e : new Unreached(e, overTls);
          onNews.accept(new News.Silence(Failures.unknown(why)));
        } else if (error != null) {
          onNews.accept(new News.Silence(new Mongod.Unknown(error.toString(), false)));
        }
      }
    };
  }

  private static News.Hello hello(ServerDescription now) {
    TreeSet<String> members = new TreeSet<>(now.getHosts());
    members.addAll(now.getPassives());
    members.addAll(now.getArbiters());
    return new News.Hello(
        Optional.ofNullable(now.getSetName()),
        Objects.requireNonNullElse(now.getSetVersion(), 0),
        host(now.getCanonicalAddress()).findFirst(),
        members.stream().flatMap(HelloStream::host).toList(),
        host(now.getPrimary()).findFirst(),
        now.isPrimary());
  }

  private static Stream<HostPort> host(@Nullable String text) {
    return text == null ? Stream.empty() : Stream.of(HostPort.parse(text));
  }

  @Override
  public void close() {
    client.close();
  }
}
