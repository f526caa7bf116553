package io.setkeeper.server.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A local server of MongoDB's releases. It has every release, each with a mongod that is a shell
 * script.
 */
final class ReleaseServer implements AutoCloseable {
  /** What a test changes about the server's answers. */
  interface Answers {
    /** The status for an archive. */
    default int status(String path) {
      return 200;
    }

    /** The number of bytes that are sent of an archive. */
    default int bytes(byte[] archive) {
      return archive.length;
    }

    /** The text of the file with the checksum; none by default. */
    default Optional<String> checksum(byte[] archive) {
      return Optional.empty();
    }

    /** The text of the feed with the newest releases; none by default. */
    default String feed() {
      return "";
    }

    /** Runs before an archive is sent. */
    default void waitFor() {}
  }

  /** The answers of a server that has every archive, and no feed. */
  static final Answers USUAL = new Answers() {};

  private final AtomicInteger requests = new AtomicInteger();
  private final Path directory;
  private final Answers answers;
  private final HttpServer server;
  private final byte[] archive;
  private final List<String> asked = new CopyOnWriteArrayList<>();

  /**
   * Starts the server.
   *
   * @param script what the mongod does
   */
  ReleaseServer(Path directory, String script, Answers answers) throws Exception {
    this.directory = directory;
    this.answers = answers;
    this.archive = archive(script);
    this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
  }

  /** The answers of a server that has only the archives with a text in their name, and no feed. */
  static Answers only(String text) {
    return new Answers() {
      @Override
      public int status(String path) {
        return path.contains(text) ? 200 : 404;
      }
    };
  }

  /** The number of all requests. */
  int requests() {
    return requests.get();
  }

  /** The archives that were asked for, in order. */
  List<String> asked() {
    return asked;
  }

  /** An environment with this server and a cache of its own, but without a PATH. */
  Map<String, String> environment() {
    return environment(directory, server.getAddress().getPort());
  }

  static Map<String, String> environment(Path directory, int port) {
    return Map.of(
        "XDG_CACHE_HOME",
        directory.resolve("cache").toString(),
        MongodDownload.SERVER_VARIABLE,
        "http://127.0.0.1:" + port);
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    requests.incrementAndGet();
    try (exchange) {
      boolean isFeed = path.equals("/current.json");
      if (isFeed || path.endsWith(".sha256")) {
        byte[] text =
            (isFeed ? answers.feed() : answers.checksum(archive).orElse(""))
                .getBytes(StandardCharsets.US_ASCII);
        exchange.sendResponseHeaders(
            text.length == 0 ? 404 : 200, text.length == 0 ? -1 : text.length);
        exchange.getResponseBody().write(text);
        return;
      }
      asked.add(path);
      answers.waitFor();
      int status = answers.status(path);
      exchange.sendResponseHeaders(status, status == 200 ? archive.length : -1);
      if (status == 200) {
        exchange.getResponseBody().write(archive, 0, answers.bytes(archive));
        exchange.getResponseBody().flush();
      }
    }
  }

  private byte[] archive(String script) throws IOException, InterruptedException {
    Path bin = Files.createDirectories(directory.resolve("made/mongodb-linux/bin"));
    Path mongod = Files.writeString(bin.resolve("mongod"), "#!/bin/sh\n" + script + "\n");
    assertThat(mongod.toFile().setExecutable(true)).isTrue();
    Files.writeString(bin.resolve("mongos"), "#!/bin/sh\n");
    Files.writeString(bin.resolve("install_compass"), "#!/bin/sh\n");
    Path file = directory.resolve("made.tgz");
    Process tar =
        new ProcessBuilder(
                "tar", "czf", file.toString(), "-C", directory.resolve("made").toString(), ".")
            .inheritIO()
            .start();
    assertThat(tar.waitFor()).isZero();
    return Files.readAllBytes(file);
  }

  /** The SHA-256 checksum of an archive, in hexadecimal digits. */
  static String sha256(byte[] archive) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive));
    } catch (java.security.NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
