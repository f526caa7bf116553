package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code create --join} reads a real mongod, and its remedies work. */
@Tag("long")
@Needs({Need.MONGOD, Need.MONGOSH})
class JoinSourceIT {
  private final Path directory;
  private final int port = ClosedPort.free();

  JoinSourceIT(@TempDir Path directory) throws IOException {
    this.directory = directory;
    Authority ca = Authority.named("old");
    Files.writeString(directory.resolve("ca.pem"), ca.pem());
    Files.writeString(directory.resolve("old.pem"), ca.memberPem("localhost"));
    Files.writeString(
        directory.resolve("new.pem"), ca.memberPem("*.shop.default.svc.cluster.local"));
    Files.writeString(directory.resolve("password"), "hunter2\r\n");
    Files.createDirectory(directory.resolve("data"));
  }

  @Test
  void aStandaloneWithAuthenticationAndTlsCanBeJoinedAfterThePrintedSteps() throws IOException {
    String tls = " --join-ca-from=ca.pem --join-certificate-from=new.pem";
    String steps;
    try (Background mongod = start("--auth")) {
      shell(
          "mongosh admin --tls --tlsCAFile ca.pem --tlsCertificateKeyFile old.pem --host localhost --port %d --eval \"db.createUser({user: 'root', pwd: 'hunter2', roles: ['root']})\""
              .formatted(port));
      assertThat(refusal("")).contains("no known CA");
      assertThat(refusal(tls)).contains("--join-user");
      steps = refusal(tls + " --join-user=root --join-password-from=password");
      mongod.process().toHandle().destroy();
      assertThat(mongod.endsWithin(Run.LONG)).isTrue();
    }
    follow(steps, "openssl");
    try (Background mongod = start("--auth --replSet rs0 --keyFile KEYFILE")) {
      assertThat(refusal(tls + " --join-key-from=KEYFILE")).contains("is in no replica set");
      follow(steps, "rs.initiate");
      await().atMost(Run.LONG).until(() -> mongod.out().contains("Transition to primary complete"));
      follow(steps, "rs.initiate");
      assertThat(refusal(tls + " --join-key-from=ca.pem")).contains("not valid in base64");
      assertThat(refusal(tls + " --join-key-from=password")).contains("rejects the key");

      assertThat(create(tls + " --join-key-from=KEYFILE").succeeded().out())
          .contains("to join the replica set rs0");
    }
    assertThat(directory.resolve("shop/statefulset.yaml"))
        .content()
        .contains("localhost:" + port, "requireTLS");
    assertThat(directory.resolve("shop/private/secrets.yaml"))
        .content()
        .contains(Files.readString(directory.resolve("KEYFILE")).strip());
  }

  private Background start(String options) {
    String all =
        "--dbpath=data --tlsMode=requireTLS --tlsCAFile=ca.pem --tlsCertificateKeyFile=old.pem "
            + options;
    ProcessBuilder command = BareMongod.command(Need.MONGOD.program(), port, all.split(" ", -1));
    Background mongod = Background.start(command.directory(directory.toFile()));
    await()
        .atMost(Run.LONG)
        .until(
            () -> mongod.out().contains("Waiting for connections") || !mongod.process().isAlive());
    return mongod;
  }

  private Run create(String options) {
    return Run.of(
        Cli.launcher()
            .builder(("create shop --join=mongodb://localhost:" + port + options).split(" ", -1))
            .directory(directory.toFile()),
        Run.LONG);
  }

  private String refusal(String options) {
    Run run = create(options);
    assertThat(run.exitCode()).as("%s", run).isEqualTo(2);
    assertThat(directory.resolve("shop")).doesNotExist();
    return run.err();
  }

  private void follow(String steps, String word) {
    assertThat(steps).contains(word);
    steps.lines().filter(it -> it.contains(word)).forEach(this::shell);
  }

  private void shell(String command) {
    Run.of(directory, Map.of("HOME", directory.toString()), List.of("sh", "-c", command))
        .succeeded();
  }
}
