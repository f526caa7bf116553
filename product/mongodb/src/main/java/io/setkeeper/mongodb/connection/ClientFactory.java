package io.setkeeper.mongodb.connection;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.mongodb.MongoClientSettings;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.connection.ClusterConnectionMode;
import com.mongodb.connection.ServerMonitoringMode;
import com.mongodb.connection.ServerSettings;
import com.mongodb.connection.SslSettings;
import com.mongodb.event.ServerListener;
import io.setkeeper.mongodb.tls.ReloadingContext;
import io.setkeeper.mongodb.tls.TlsContext;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The factory of the driver's clients for a single mongod. */
public final class ClientFactory {
  private ClientFactory() {}

  /**
   * Creates a client that connects only to this mongod.
   *
   * @param credentials empty for a client that does not log in
   */
  public static MongoClient open(
      MongodAddress target,
      Timeouts timeouts,
      Optional<Credentials> credentials,
      Optional<TlsContext> tls,
      ServerListener listener) {
    MongoClientSettings.Builder settings =
        settings(target, tls, timeouts, listener)
            .applyToServerSettings(server -> server.minHeartbeatFrequency(100, MILLISECONDS));
    timeouts.polling().ifPresent(every -> settings.applyToServerSettings(it -> poll(it, every)));
    credentials.ifPresent(user -> settings.credential(user.forDriver()));
    return MongoClients.create(settings.build());
  }

  /**
   * Creates a client that sends only the driver's own heartbeats, perhaps over a slow connection.
   *
   * @param every how often it retries a mongod that does not answer
   */
  static MongoClient watch(
      MongodAddress target, Optional<TlsContext> tls, Duration every, ServerListener listener) {
    return MongoClients.create(
        settings(target, tls, Timeouts.FAR, listener)
            .applyToServerSettings(
                server -> server.heartbeatFrequency(every.toMillis(), MILLISECONDS))
            .build());
  }

  private static MongoClientSettings.Builder settings(
      MongodAddress target, Optional<TlsContext> tls, Timeouts timeouts, ServerListener listener) {
    MongoClientSettings.Builder settings =
        MongoClientSettings.builder()
            .applicationName("setkeeper")
            .retryReads(false)
            .retryWrites(false)
            .inetAddressResolver(host -> List.of(addressOf(target)))
            .applyToClusterSettings(cluster ->
                cluster
                    .mode(ClusterConnectionMode.SINGLE)
                    .hosts(List.of(new ServerAddress(target.name(), target.address().port())))
                    .serverSelectionTimeout(timeouts.answer().toMillis(), MILLISECONDS))
            .applyToServerSettings(server -> server.addServerListener(listener))
            .applyToSocketSettings(socket ->
                socket
                    .connectTimeout(timeouts.open().toMillis(), MILLISECONDS)
                    .readTimeout(Timeouts.READ.toMillis(), MILLISECONDS))
            .applyToConnectionPoolSettings(pool -> pool.maxSize(2).minSize(0));
    tls.ifPresent(t -> settings.applyToSslSettings(ssl -> apply(t, ssl)));
    return settings;
  }

  private static void poll(ServerSettings.Builder server, Duration every) {
    server
        .serverMonitoringMode(ServerMonitoringMode.POLL)
        .heartbeatFrequency(every.toMillis(), MILLISECONDS);
  }

  /** Makes a client use TLS. */
  static void apply(TlsContext tls, SslSettings.Builder ssl) {
    ssl.enabled(true)
        .invalidHostNameAllowed(tls.settings().allowInvalidHostnames())
        .context(ReloadingContext.of(tls));
  }

  /** The address, with the host name that the certificate must match. */
  static InetAddress addressOf(MongodAddress target) throws UnknownHostException {
    byte[] address = InetAddress.getByName(target.address().host()).getAddress();
    return InetAddress.getByAddress(target.name(), address);
  }
}
