package io.setkeeper.manifests.users;

import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;

/** The Secrets of declared users. */
public final class UserObjects {
  /** The type of a connection Secret. The sidecar writes no Secret of another type. */
  public static final String CONNECTION_TYPE = "servicebinding.io/mongodb";

  private UserObjects() {}

  /**
   * The Secret that declares a new user, with the connection options for a fast failover.
   *
   * @param roles as in {@code readWrite, read@other}
   */
  public static String userSecret(
      String namespace,
      String secret,
      String username,
      String password,
      String database,
      String roles) {
    return Yaml.block(Meta.create("v1", "Secret", namespace, secret))
        + "\nstringData:\n  username: %s\n  password: %s\n  database: %s\n  roles: %s\n"
            .formatted(
                Scalars.text(username),
                Scalars.text(password),
                Scalars.text(database),
                Scalars.text(roles))
        + "  %s: %s\n".formatted(ConnectionOptions.KEY, ConnectionOptions.FAILOVER.text());
  }
}
