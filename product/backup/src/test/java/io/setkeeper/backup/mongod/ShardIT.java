package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.oplog.ArchivedOplog;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The backups of a shard. A socket of the test stands for the config servers of its cluster. */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(300)
@Tag("long")
class ShardIT {
  @TempDir private Path directory = Path.of("");

  private static ServerSocketChannel configServers() throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    channel
        .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
        .configureBlocking(false);
    return channel;
  }

  private static boolean wasContacted(ServerSocketChannel cluster) throws IOException {
    try (SocketChannel waiting = cluster.accept()) {
      return waiting != null;
    }
  }

  /** Writes what {@code addShard} writes. */
  private static OpTime addShard(BackedUpMongod set, ServerSocketChannel cluster) {
    return set.insert(
        "admin",
        "system.version",
        """
        {_id: 'shardIdentity', shardName: 'rs0', clusterId: ObjectId('6b06ee4c1e690628ad44c000'),
         configsvrConnectionString: 'config/127.0.0.1:%d'}\
        """
            .formatted(cluster.socket().getLocalPort()));
  }

  @Test
  void aShardIsRefusedWhetherItsCopyOrOnlyTheOplogSaysSo() throws Exception {
    try (ServerSocketChannel cluster = configServers();
        BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup before = set.saveCopy();
      OpTime added = addShard(set, cluster);
      set.archive(before.at(), added);
      BaseBackup after = set.saveCopy();
      set.archive(added, after.at());

      for (OpTime second : List.of(added, after.at())) {
        Path volume = directory.resolve("volume-" + second.seconds());
        assertThatThrownBy(() -> set.restore(second, volume))
            .hasMessage("the backup is of a shard or of config servers");
        assertThat(volume.toFile().list()).containsExactly("setkeeper-restore");
      }
      assertThat(set.said())
          .noneMatch(line -> line.startsWith("Falling back to an older base backup"));
      assertThat(wasContacted(cluster)).isFalse();
    }
  }

  @Test
  void aRestoreTestDoesNotContactTheClusterThatTheSameFilesJoinWithTheirRole() throws Exception {
    Path files = directory.resolve("copy");
    try (ServerSocketChannel cluster = configServers();
        BackedUpMongod set = new BackedUpMongod(directory)) {
      var _ = set.insert("shop", "orders", "{_id: 'one'}");
      var _ = addShard(set, cluster);
      OpTime at = set.copyTo(files);

      try (CloneMongod restoreTest =
          new Restoration(Need.MONGOD.program(), files, ReplayMode.SMALL_CACHE)
              .recover(at, new ArchivedOplog(List.of(), Limit.at(at)))) {
        assertThat(Fingerprint.of(restoreTest.client()).collections()).containsKey("shop.orders");
        restoreTest.stop();
      }
      assertThat(wasContacted(cluster)).isFalse();

      try (Background _ =
          BareMongod.start(
              files, ClosedPort.free(), "--shardsvr", "--replSet=rs0", "--bind_ip=127.0.0.1")) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> wasContacted(cluster));
      }
    }
  }

  @Test
  void theCopyOfAShardCanBeReadWithoutTheRole() throws Exception {
    Path files = directory.resolve("copy");
    try (ServerSocketChannel cluster = configServers();
        BackedUpMongod set = new BackedUpMongod(directory)) {
      var _ = addShard(set, cluster);
      var _ = set.insert("shop", "orders", "{_id: 'one'}");
      var _ = set.copyTo(files);

      assertThat(BackedUpMongod.orders(files, "--setParameter=recoverFromOplogAsStandalone=true"))
          .containsExactly("one");
      assertThat(wasContacted(cluster)).isFalse();
    }
  }
}
