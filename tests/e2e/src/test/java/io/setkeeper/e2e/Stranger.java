package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.AuthInfoBuilder;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.fixture.TestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A ServiceAccount without any permissions, in the namespace of a set. */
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
    set.apply(new ServiceAccountBuilder().withNewMetadata().withName(NAME).endMetadata().build());
    String token =
        set.client()
            .serviceAccounts()
            .inNamespace(set.namespace())
            .withName(NAME)
            .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
            .getStatus()
            .getToken();
    AuthInfo credentials = new AuthInfoBuilder().withToken(token).build();
    Config config =
        Serialization.unmarshal(Files.readString(set.target().kubeconfig()), Config.class);
    config.getUsers().forEach(user -> user.setUser(credentials));
    return Files.writeString(directory.resolve("kubeconfig"), Serialization.asYaml(config));
  }
}
