package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The deletion of snapshots and their data, with a real restic. */
@Tag("long")
@Needs(Need.RESTIC)
class DeletionIT {
  private static final int MEGABYTE = 1024 * 1024;
  private static final OpTime AT = new OpTime(1, 1, 1);

  private final Path directory;
  private final Path storage;
  private final Path files;
  private final Repository local;

  DeletionIT(@TempDir Path directory) throws Exception {
    this.directory = directory;
    storage = directory.resolve("repository");
    files = Files.createDirectories(directory.resolve("files"));
    local = repository(storage.toString());
    local.create();
  }

  private Repository repository(String address) {
    return new Repository(
        Map.of("RESTIC_REPOSITORY", address, "RESTIC_PASSWORD", "secret"),
        "shop/mongo",
        directory.resolve("work"));
  }

  @Test
  void aPruneThatReachesItsLimitAsksForAnotherRound() throws Exception {
    Random random = new Random(1);
    byte[] data = new byte[MEGABYTE];
    List<String> expired = new ArrayList<>();
    // Each of these snapshots writes a pack, half of which stays in use.
    for (String kept : List.of("first", "second")) {
      for (String name : List.of(kept, "expired")) {
        random.nextBytes(data);
        Files.write(files.resolve(name), data);
      }
      expired.add(local.save(files, "rs", AT, AT).id());
    }
    Files.delete(files.resolve("expired"));
    var _ = local.save(files, "rs", AT, AT);
    local.delete(expired);

    assertThat(local.prune(3 * MEGABYTE)).isTrue();
    assertThat(local.prune(3 * MEGABYTE)).isTrue();
    assertThat(local.prune(3 * MEGABYTE)).isFalse();
  }

  @Test
  void storageThatRefusesDeletionsIsReported() throws Exception {
    Files.writeString(files.resolve("data"), "data");
    String id = local.save(files, "rs", AT, AT).id();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/append-only/", request -> serve(request, true));
    server.createContext("/no-deletions/", request -> serve(request, false));
    server.start();
    try {
      String address = "rest:http://127.0.0.1:" + server.getAddress().getPort();
      repository(address + "/append-only/").checkDeletable();
      assertThatThrownBy(() -> repository(address + "/append-only/").delete(List.of(id)))
          .hasMessageContaining("refuses to delete");
      assertThatThrownBy(repository(address + "/no-deletions/")::checkDeletable)
          .hasMessageContaining("refuses to delete");
    } finally {
      server.stop(0);
    }
  }

  /** The part of restic's REST protocol that these commands use. */
  private void serve(HttpExchange request, boolean deletesLocks) throws IOException {
    String name =
        request.getRequestURI().getPath().substring(request.getHttpContext().getPath().length());
    Path file = storage.resolve(name);
    try (request) {
      switch (request.getRequestMethod()) {
        case "DELETE" ->
            request.sendResponseHeaders(
                deletesLocks && name.startsWith("locks/") && Files.deleteIfExists(file) ? 200 : 403,
                -1);
        case "POST" -> {
          Files.copy(request.getRequestBody(), file);
          request.sendResponseHeaders(200, -1);
        }
        case "HEAD" -> {
          request.getResponseHeaders().set("Content-Length", Long.toString(Files.size(file)));
          request.sendResponseHeaders(200, -1);
        }
        default -> {
          byte[] body = Files.isDirectory(file) ? listing(file) : Files.readAllBytes(file);
          request.sendResponseHeaders(200, body.length);
          request.getResponseBody().write(body);
        }
      }
    }
  }

  private static byte[] listing(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.map(it -> "\"" + it.getFileName() + "\"")
          .toList()
          .toString()
          .getBytes(StandardCharsets.UTF_8);
    }
  }
}
