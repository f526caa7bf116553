package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.AuthInfoBuilder;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A ServiceAccount without any permissions, or with only the documented Roles, in the namespace of
 * a set.
 */
final class Stranger {
  private static final String NAME = "stranger";

  private Stranger() {}

  /** Returns its name as the API server writes it. */
  static String account(TestSet set) {
    return "system:serviceaccount:%s:%s".formatted(set.namespace(), NAME);
  }

  /**
   * Creates the account. Writes the administrator's kubeconfig, with the account's token, into a
   * directory.
   */
  static Path kubeconfig(TestSet set, Path directory) throws IOException {
    return kubeconfig(set, directory.resolve("kubeconfig"), NAME);
  }

  /** Returns the CLI for a new account with these Roles, such as {@code viewer}. */
  static Cli withRoles(TestSet set, String... roles) throws IOException {
    String name = String.join("-", roles);
    Path file = set.directory().resolve(name + ".yaml");
    for (String role : roles) {
      String yaml = new Page("docs/security/roles.md").block("yaml", "name: setkeeper-" + role);
      Files.writeString(file, yaml.replace("namespace: shop", "namespace: " + set.namespace()));
      for (String created :
          set.kubectl().ok("apply", "-f", file.toString(), "-o", "name").lines().toList()) {
        String kind = created.substring(0, created.indexOf('.'));
        String binding = String.join("-", set.namespace(), name, role);
        set.kubectl().ok("delete", kind + "binding", binding, "--ignore-not-found");
        set.kubectl()
            .ok(
                "create",
                kind + "binding",
                binding,
                "--%s=%s".formatted(kind, created.substring(created.indexOf('/') + 1)),
                "--serviceaccount=%s:%s".formatted(set.namespace(), name));
      }
    }
    return Target.cli(kubeconfig(set, set.directory().resolve(name), name), set.namespace());
  }

  private static Path kubeconfig(TestSet set, Path file, String name) throws IOException {
    set.apply(new ServiceAccountBuilder().withNewMetadata().withName(name).endMetadata().build());
    String token =
        set.client()
            .serviceAccounts()
            .inNamespace(set.namespace())
            .withName(name)
            .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
            .getStatus()
            .getToken();
    AuthInfo credentials = new AuthInfoBuilder().withToken(token).build();
    Config config =
        Serialization.unmarshal(Files.readString(set.target().kubeconfig()), Config.class);
    config.getUsers().forEach(user -> user.setUser(credentials));
    return Files.writeString(file, Serialization.asYaml(config));
  }
}
