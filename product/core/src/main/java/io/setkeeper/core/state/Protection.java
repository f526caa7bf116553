package io.setkeeper.core.state;

import java.util.Set;

/**
 * How a running mongod protects itself from clients.
 *
 * @param login whether it refuses commands without a login. With {@code --transitionToAuth} it does
 *     not.
 * @param tls whether it accepts TLS
 * @param names the names in the certificate that it shows to new clients
 */
public record Protection(boolean login, boolean tls, Set<String> names) {
  public Protection {
    names = Set.copyOf(names);
  }

  /** Whether its certificate is valid for a host. */
  public boolean covers(String host) {
    return names.stream().anyMatch(name -> covers(name, host));
  }

  /** Whether a name of a certificate is valid for a host. A star stands for the first label. */
  public static boolean covers(String name, String host) {
    int dot = host.indexOf('.');
    return name.equalsIgnoreCase(host)
        || (dot > 0 && name.equalsIgnoreCase("*" + host.substring(dot)));
  }
}
