package io.setkeeper.mongodb.connection;

import com.mongodb.MongoClientSettings;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.connection.ClusterConnectionMode;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.tls.TlsContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The factory of clients for all of a mongod's data. Each uses only this mongod, whatever its role
 * in its set is.
 */
public final class DirectClient {
  private DirectClient() {}

  /**
   * Opens a client.
   *
   * @param access authentication and TLS; the key file is preferred to the user
   * @param name the application name of its connections
   * @param timeout the time for which a command waits until the mongod can be reached
   * @throws IllegalArgumentException if the key file or one of the TLS settings is invalid; the
   *     message names it and the fault
   */
  public static MongoClient open(
      HostPort mongod, MongodAccess access, String name, Duration timeout) {
    return KeyFirstClient.open(access, it -> settings(mongod, it, name, timeout));
  }

  /**
   * Opens a client of a mongod on another machine, which may die without closing its connections.
   *
   * @param mongod the address to connect to, and the name in its certificate, which need not
   *     resolve
   * @param silence the time after which a command without an answer fails
   */
  public static MongoClient openRemote(
      MongodAddress mongod, MongodAccess access, String name, Duration timeout, Duration silence) {
    HostPort named = new HostPort(mongod.name(), mongod.address().port());
    return KeyFirstClient.open(
        access,
        it -> {
          MongoClientSettings.Builder settings =
              settings(named, it, name, timeout)
                  .applyToSocketSettings(
                      s -> s.readTimeout(silence.toMillis(), TimeUnit.MILLISECONDS));
          return named.equals(mongod.address())
              ? settings
              : settings.inetAddressResolver(_ -> List.of(ClientFactory.addressOf(mongod)));
        });
  }

  /**
   * Opens a client that is not direct: it follows the primary of these members, or uses any of
   * these routers. A command may take any time, and TCP keepalive detects a dead server.
   */
  public static MongoClient openDeployment(
      List<HostPort> seeds, MongodAccess access, String name, Duration timeout) {
    List<ServerAddress> hosts =
        seeds.stream().map(it -> new ServerAddress(it.host(), it.port())).toList();
    return MongoClients.create(
        settings(seeds.getFirst(), access, name, timeout)
            .applyToClusterSettings(it -> it.mode(ClusterConnectionMode.MULTIPLE).hosts(hosts))
            .build());
  }

  private static MongoClientSettings.Builder settings(
      HostPort mongod, MongodAccess access, String name, Duration timeout) {
    MongoClientSettings.Builder settings =
        MongoClientSettings.builder()
            .applicationName(name)
            .retryReads(false)
            .retryWrites(false)
            .applyToClusterSettings(cluster ->
                cluster
                    .mode(ClusterConnectionMode.SINGLE)
                    .hosts(List.of(new ServerAddress(mongod.host(), mongod.port())))
                    .serverSelectionTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS))
            .applyToServerSettings(s -> s.minHeartbeatFrequency(50, TimeUnit.MILLISECONDS));
    Optional<Credentials> key =
        access.keyFile().map(file -> KeyFile.readCredentials(file).getFirst());
    access.credentials().or(() -> key).ifPresent(user -> settings.credential(user.forDriver()));
    access
        .tls()
        .map(TlsContext::of)
        .ifPresent(tls -> settings.applyToSslSettings(ssl -> ClientFactory.apply(tls, ssl)));
    return settings;
  }
}
