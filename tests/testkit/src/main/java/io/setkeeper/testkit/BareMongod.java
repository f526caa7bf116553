package io.setkeeper.testkit;

import com.mongodb.client.MongoClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.bson.Document;

/** A real mongod without a sidecar, for tests that declare {@link Need#MONGOD}. */
public final class BareMongod {
  private BareMongod() {}

  /** The command of a mongod or mongos. It collects no diagnostic data, to save processor time. */
  public static ProcessBuilder command(Path program, int port, String... options) {
    ProcessBuilder builder =
        new ProcessBuilder(
            program.toString(),
            "--port=" + port,
            "--nounixsocket",
            "--setParameter=diagnosticDataCollectionEnabled=false");
    builder.command().addAll(List.of(options));
    return builder;
  }

  /** Starts a mongod without waiting for it. Creates the data directory if it is missing. */
  public static Background start(Path data, int port, String... options) throws IOException {
    ProcessBuilder builder = command(Need.MONGOD.program(), port, options);
    builder.command().add("--dbpath=" + Files.createDirectories(data));
    return Background.start(builder);
  }

  /** The command that initiates a replica set whose only member has this port. */
  public static String initiation(String set, int port) {
    return "{replSetInitiate: {_id: '%s', members: [{_id: 0, host: '127.0.0.1:%d'}]}}"
        .formatted(set, port);
  }

  /** Waits until a mongod accepts writes. */
  public static void awaitPrimary(MongoClient mongod, Duration timeout) {
    Awaitility.await()
        .atMost(timeout)
        .until(
            () -> mongod.getDatabase("admin").runCommand(new Document("hello", 1)),
            hello -> hello.getBoolean("isWritablePrimary"));
  }
}
