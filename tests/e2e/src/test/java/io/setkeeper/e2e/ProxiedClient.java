package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client of the connection string that a running {@code ./setkeeper} has printed.
 *
 * @param said the command's output up to there
 */
record ProxiedClient(Process process, String said, MongoClient client) implements AutoCloseable {
  private static final Pattern URI = Pattern.compile("(?m)^(mongodb://.*)\\n");

  /** Starts a command, such as {@code connect} or {@code at}, and connects. */
  static ProxiedClient of(Cli setkeeper, String... words) throws IOException {
    return start(setkeeper, _ -> {}, words);
  }

  /** Starts {@code connect}, and logs in as the user that {@code uri --login} names. */
  static ProxiedClient loggedIn(Cli setkeeper) throws IOException {
    String uri = setkeeper.ok("uri", "--login");
    MongoCredential login = Objects.requireNonNull(new ConnectionString(uri).getCredential());
    return start(setkeeper, settings -> settings.credential(login), "connect");
  }

  private static ProxiedClient start(
      Cli setkeeper, Consumer<MongoClientSettings.Builder> change, String... words)
      throws IOException {
    Path log = Files.createTempFile("setkeeper-e2e", ".log");
    Process process =
        setkeeper.builder(words).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      TestSet.patiently("a connection string")
          .until(() -> !process.isAlive() || URI.matcher(Files.readString(log)).find());
      String said = Files.readString(log);
      Matcher uri = URI.matcher(said);
      assertThat(uri.find()).as(said).isTrue();
      MongoClientSettings.Builder settings =
          MongoClientSettings.builder()
              .applyConnectionString(new ConnectionString(uri.group(1)))
              .writeConcern(WriteConcern.MAJORITY);
      change.accept(settings);
      return new ProxiedClient(process, said, MongoClients.create(settings.build()));
    } catch (RuntimeException e) {
      process.destroy();
      throw e;
    } finally {
      Files.delete(log);
    }
  }

  /** Ends the command as Ctrl-C does. */
  @Override
  public void close() {
    client.close();
    process.destroy();
    process.onExit().join();
  }
}
