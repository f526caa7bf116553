package io.setkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxTargetTest {
  private static final RuntimeTarget SANDBOX =
      new SandboxTarget(new StateDirectory(Path.of("/srv/box")), new Environment(Map.of()));

  @TempDir private Path directory = Path.of("");

  private static MongodAccess of(Map<String, String> variables) {
    return Access.of(new Environment(variables));
  }

  @Test
  void withoutVariablesThereIsNoAuthenticationAndNoTls() {
    assertThat(of(Map.of("HOME", "/home/ann"))).isEqualTo(MongodAccess.OPEN);
  }

  @Test
  void authenticationAndTlsComeFromTheSidecarsVariables() throws IOException {
    Path ca = Files.writeString(directory.resolve("ca.pem"), "");
    MongodAccess access =
        of(
            Map.of(
                "MONGODB_USERNAME",
                "ann",
                "MONGO_PASSWORD",
                "secret",
                "MONGO_SSL_ENABLED",
                "true",
                "MONGO_TLS_CA",
                ca.toString()));

    assertThat(access.credentials()).contains(Credentials.of("ann", "secret"));
    assertThat(access.tls().flatMap(TlsSettings::ca)).contains(ca);
  }

  @Test
  void commandsNameASandboxByItsDirectory() {
    assertThat(SANDBOX.options("default")).isEqualTo(" --state /srv/box");
    assertThat(SANDBOX.options("shop")).isEqualTo(" -n shop --state /srv/box");
    assertThat(SANDBOX.kubectlOptions()).isEqualTo(" --kubeconfig /srv/box/kubeconfig");
  }

  /** They may be meant for a cluster, and a mongod without users refuses all credentials. */
  @Test
  void inASandboxTheVariablesCountOnlyIfItsMongodsRequireThem() {
    Environment environment =
        new Environment(Map.of("MONGODB_USERNAME", "ann", "MONGODB_PASSWORD", "secret"));

    assertThat(Access.at(SANDBOX, set(false), environment)).isEqualTo(MongodAccess.OPEN);
    assertThat(Access.at(SANDBOX, set(true), environment).credentials())
        .contains(Credentials.of("ann", "secret"));
  }

  private static MongoSet set(boolean requiresAuth) {
    return new MongoSet(
        "shop",
        "db",
        "rs0",
        3,
        0,
        "db",
        "cluster.local",
        "db",
        27017,
        false,
        requiresAuth,
        List.of());
  }

  @Test
  void everyFaultIsNamedButNoPassword() {
    assertThatThrownBy(
            () -> of(Map.of("MONGODB_PASSWORD", "secret", "MONGO_TLS_CA", "/gone/ca.pem")))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("MONGODB_USERNAME is not set", "MONGO_TLS_CA", "/gone/ca.pem")
        .hasMessageContaining("this command's environment")
        .message()
        .doesNotContain("secret");
  }
}
