package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterAction;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterRequests;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.Router;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.observe.ClusterSnapshotReader;
import io.setkeeper.observe.PodTransport;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rules of a drain, and the authentication, against a real mongos, whose answers differ between
 * the releases.
 */
@Tag("long")
@Tag("releases")
@Needs(Need.MONGOD)
class RouterIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Map<String, HostPort> addresses = new HashMap<>();
  private final List<Background> processes = new ArrayList<>();
  private final List<ClusterPart> parts = new ArrayList<>();
  private final Mongods mongods =
      new Mongods(MongodAccess.OPEN, Timeouts.HERE, HostPort::host, () -> {});
  private final ClusterSnapshotReader reader =
      new ClusterSnapshotReader(
          Router.Detail.SUMMARY,
          new PodTransport() {
            @Override
            public <T> Optional<T> send(
                ClusterPart part, Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
              return request.apply(mongods, pod.host());
            }
          });
  @TempDir private Path directory = Path.of("");

  @AfterEach
  void stop() {
    mongods.close();
    processes.forEach(Background::close);
  }

  @Test
  void aDrainNamesEachObstacleAndEndsWhenTheyAreGone() throws IOException {
    startCluster();
    run("router", "admin", "{enableSharding: 'shop', primaryShard: 'leaving'}");
    run("router", "shop", "{insert: 'plain', documents: [{}]}");
    run("router", "shop", "{create: 'view', viewOn: 'plain'}");
    run("router", "admin", "{shardCollection: 'shop.orders', key: {_id: 1}}");
    run("router", "admin", "{addShardToZone: 'leaving', zone: 'eu'}");
    run(
        "router",
        "admin",
        "{updateZoneKeyRange: 'shop.orders', min: {_id: MinKey}, max: {_id: MaxKey}, zone: 'eu'}");
    run("router", "admin", "{balancerStop: 1}");
    set("collections", "noBalance", true);
    set("chunks", "jumbo", true);
    run("leaving", "stray", "{insert: 'direct', documents: [{}]}");

    assertThat(router().changeStreams()).contains(NameList.EMPTY);
    try (MongoClient client =
            DirectClient.open(address("router"), MongodAccess.OPEN, "test", TIMEOUT);
        var _ = client.getDatabase("shop").watch().cursor()) {
      assertThat(router().changeStreams()).contains(NameList.of(List.of("shop.*")));
    }
    run("staying", "admin", "{setParameter: 1, orphanCleanupDelaySecs: 7}");
    assertThat(mongods.shard(address("staying")).orphanCleanupDelay())
        .contains(Duration.ofSeconds(7));

    passUntil("does not know: stray");
    run("leaving", "stray", "{dropDatabase: 1}");
    passUntil("sh.addShardToZone(\"staying\", \"eu\")");
    run("router", "admin", "{addShardToZone: 'staying', zone: 'eu'}");
    passUntil("sh.enableBalancing(\"shop.orders\")");
    set("collections", "noBalance", false);
    passUntil("1 jumbo chunk");
    run(
        "router",
        "admin",
        "{moveChunk: 'shop.orders', find: {_id: 0}, to: 'staying', forceJumbo: true}");

    passUntil("may be deleted");

    assertThat(run("router", "shop", "{count: 'view'}").get("n", Number.class).intValue()).isOne();
    assertThat(router().hasRemoved("leaving", "f".repeat(24)))
        .as("a later set of that name")
        .contains(false);
  }

  /** A new cluster's router opens its port before the config servers have their first user. */
  @Test
  void aRouterThatWasAskedBeforeTheUserExistedIsReadAfterwards() throws IOException {
    Path key = Files.writeString(directory.resolve("key"), "k".repeat(64));
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    Path mongod = Need.MONGOD.program();
    start(
        "cfg",
        ClusterRole.CONFIG,
        mongod,
        "--configsvr",
        "--replSet=cfg",
        "--keyFile=" + key,
        "--dbpath=" + Files.createDirectory(directory.resolve("cfg")));
    run(
        "cfg",
        "admin",
        "{replSetInitiate: {_id: 'cfg', configsvr: true, members: [{_id: 0, host: '%s'}]}}"
            .formatted(address("cfg")));
    start(
        "router",
        ClusterRole.ROUTER,
        mongod.resolveSibling("mongos"),
        "--keyFile=" + key,
        "--configdb=cfg/" + address("cfg"));
    run("router", "admin", "{ping: 1}");
    MongodAccess access =
        new MongodAccess(
            Optional.of(Credentials.of("keeper", "sesame")), Optional.empty(), Optional.of(key));

    try (Mongods sidecar = new Mongods(access, Timeouts.HERE, HostPort::host, () -> {})) {
      Callable<Catalog> read =
          () -> sidecar.router(address("router")).catalog(Router.Detail.SUMMARY);
      // The first heartbeat makes the second attempt use the password again.
      for (int attempt = 0; attempt < 2; attempt++) {
        await()
            .atMost(TIMEOUT)
            .until(read, it -> it.toString().contains("rejects the credentials"));
      }
      run("cfg", "admin", "{createUser: 'keeper', pwd: 'sesame', roles: ['root']}");

      await().atMost(TIMEOUT).until(read, Catalog.Known.class::isInstance);
    }
  }

  private void passUntil(String reason) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() -> {
          ClusterDecision decision =
              ClusterReconciler.decide(reader.read(ClusterLayout.of("shop", parts)), "leaving");
          String outcome =
              decision instanceof ClusterDecision.Act act
                  ? router().perform(act.action()).toString()
                  : "";
          assertThat(decision.reason() + outcome).contains(reason);
        });
  }

  private void startCluster() throws IOException {
    Path mongod = Need.MONGOD.program();
    List<String> sets = List.of("cfg", "staying", "leaving");
    for (String name : sets) {
      boolean config = name.equals("cfg");
      start(
          name,
          config ? ClusterRole.CONFIG : ClusterRole.SHARD,
          mongod,
          config ? "--configsvr" : "--shardsvr",
          "--replSet=" + name,
          "--dbpath=" + Files.createDirectory(directory.resolve(name)));
    }
    sets.forEach(name ->
        run(
            name,
            "admin",
            "{replSetInitiate: {_id: '%s', configsvr: %s, members: [{_id: 0, host: '%s'}]}}"
                .formatted(name, name.equals("cfg"), address(name))));
    start(
        "router",
        ClusterRole.ROUTER,
        mongod.resolveSibling("mongos"),
        "--configdb=cfg/" + address("cfg"));
    await()
        .atMost(TIMEOUT)
        .until(() -> router().catalog(Router.Detail.SUMMARY), Catalog.Known.class::isInstance);
    for (String shard : sets.subList(1, 3)) {
      await()
          .atMost(TIMEOUT)
          .until(
              () -> router().perform(new ClusterAction.AddShard(shard, List.of(address(shard)))),
              new Outcome.Done()::equals);
    }
    run("cfg", "admin", "{getParameter: '*'}").keySet().stream()
        .filter(it -> it.matches("resharding(MinimumOperationDuration|DelayBefore.*)Millis"))
        .forEach(it -> run("cfg", "admin", "{setParameter: 1, %s: 0}".formatted(it)));
  }

  private void start(String name, ClusterRole role, Path program, String... options) {
    HostPort host = new HostPort("127.0.0.1", ClosedPort.free());
    addresses.put(name, host);
    processes.add(Background.start(BareMongod.command(program, host.port(), options)));
    parts.add(
        new ClusterPart(
            role,
            new StatefulSetView.Known("default", name, 1, 0, false, true, AnnotationSpec.NONE),
            name,
            "",
            ClusterRequests.of(Map.of(Annotations.DRAIN, String.valueOf(name.equals("leaving")))),
            List.of(host),
            List.of(
                new Pod(
                    name + "-0",
                    0,
                    name,
                    host,
                    Optional.of(host.host()),
                    true,
                    Optional.empty(),
                    Optional.empty()))));
  }

  private void set(String collection, String flag, boolean value) {
    run(
        "router",
        "config",
        "{update: '%s', updates: [{q: {}, u: {$set: {%s: %s}}, multi: true}]}"
            .formatted(collection, flag, value));
  }

  private Router router() {
    return mongods.router(address("router"));
  }

  private HostPort address(String server) {
    return Objects.requireNonNull(addresses.get(server));
  }

  private Document run(String server, String database, String command) {
    try (MongoClient client =
        DirectClient.open(address(server), MongodAccess.OPEN, "test", TIMEOUT)) {
      return client.getDatabase(database).runCommand(Document.parse(command));
    }
  }
}
