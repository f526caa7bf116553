package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.List;

/** What the sidecar has to connect to mongods with authentication or with TLS. */
public final class SidecarCredentials {
  private static final List<String> CREDENTIALS =
      List.of("MONGODB_USERNAME", "MONGO_USERNAME", "SETKEEPER_KEY_FILE", "MONGO_AUTH_MECHANISM");

  private SidecarCredentials() {}

  /** Whether the sidecar has, or may have, credentials. */
  public static boolean hasCredentials(Container sidecar) {
    return sidecar.mayHaveMoreVariables() || CREDENTIALS.stream().anyMatch(sidecar::hasVariable);
  }

  /** Whether the sidecar uses, or may use, TLS. */
  public static boolean hasTls(Container sidecar) {
    return sidecar.mayHaveMoreVariables()
        || SidecarContract.TLS_ENABLED.stream().anyMatch(sidecar::hasVariable);
  }
}
