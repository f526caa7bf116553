package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a stranger on loopback, and whoever has made the files, can do with a temporary mongod. */
@Needs(Need.MONGOD)
@Tag("releases")
@Timeout(120)
class ServerLauncherIT {
  private static final String CREATE_USER = "{createUser: 'shop', pwd: 'leaked', roles: ['root']}";

  private final int port = ClosedPort.free();
  @TempDir private Path files = Path.of("");

  @Test
  void aClientWithoutTheKeyReadsNothingAndCreatesNoFirstUser() throws Exception {
    try (CloneMongod mongod = start();
        MongoClient stranger = client(Optional.empty())) {
      var _ = mongod.run("shop", BsonDocument.parse("{insert: 'orders', documents: [{}]}"));

      assertRefused(stranger, "shop", "{find: 'orders'}");
      assertRefused(stranger, "admin", "{find: 'system.users'}");
      assertRefused(stranger, "admin", CREATE_USER);
    }
  }

  @Test
  void aPasswordFromTheCopiedFilesIsRefused() throws Exception {
    Optional<Credentials> old = Optional.of(Credentials.of("shop", "leaked"));
    try (CloneMongod original = BackedUpMongod.open(files, port);
        MongoClient user = client(old)) {
      var _ = original.run("admin", BsonDocument.parse(CREATE_USER));
      assertThat(user.listDatabaseNames()).contains("admin");
      original.stop();
    }

    try (CloneMongod _ = start();
        MongoClient user = client(old)) {
      assertThatThrownBy(() -> user.listDatabaseNames().first())
          .isInstanceOf(MongoSecurityException.class);
    }
  }

  @Test
  void theFilesCannotMakeMongodLoadALibraryOrWriteOutside(@TempDir Path outside) throws Exception {
    Files.writeString(files.resolve("WiredTiger.config"), "extensions=[./library.so]\n");
    Files.createSymbolicLink(files.resolve("journal"), outside);

    try (CloneMongod mongod = start()) {
      mongod.stop();
    }

    assertThat(files.resolve("WiredTiger.config")).doesNotExist();
    assertThat(Files.isDirectory(files.resolve("journal"), LinkOption.NOFOLLOW_LINKS)).isTrue();
    assertThat(outside).isEmptyDirectory();
  }

  @Test
  void linksCannotHideBehindTheNamesOfTheFileSystem(@TempDir Path copy, @TempDir Path outside)
      throws IOException {
    Files.createFile(copy.resolve("WiredTiger"));
    Path link = Files.createSymbolicLink(copy.resolve(".zfs"), outside);
    Path directory = Files.createDirectory(copy.resolve("lost+found"));
    Files.createSymbolicLink(directory.resolve("link"), outside);

    DataFiles.disarm(copy);

    assertThat(link).doesNotExist();
    assertThat(directory).isEmptyDirectory();
  }

  private CloneMongod start() throws InterruptedException {
    return CloneMongod.launch(
            Need.MONGOD.program(),
            files,
            port,
            List.of(),
            CacheSize.SMALLEST,
            Supervision.logging(),
            ServerLauncher.Access.KEY_ONLY)
        .answering();
  }

  private MongoClient client(Optional<Credentials> credentials) {
    return DirectClient.open(
        new HostPort(ServerLauncher.HOST, port),
        new MongodAccess(credentials, Optional.empty()),
        "test",
        Duration.ofSeconds(30));
  }

  private static void assertRefused(MongoClient client, String database, String command) {
    assertThatThrownBy(() -> client.getDatabase(database).runCommand(BsonDocument.parse(command)))
        .isInstanceOfSatisfying(
            MongoCommandException.class,
            e -> assertThat(e.getErrorCodeName()).isEqualTo("Unauthorized"));
  }
}
