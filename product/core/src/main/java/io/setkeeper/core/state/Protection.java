package io.setkeeper.core.state;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.SidecarCode;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * How a running mongod protects itself from clients.
 *
 * @param requiresAuth whether it refuses commands without authentication. With {@code
 *     --transitionToAuth} it does not.
 * @param tls whether it accepts TLS
 * @param names the names in the certificate that it shows to new clients
 */
public record Protection(boolean requiresAuth, boolean tls, Set<String> names) {
  public Protection {
    names = Set.copyOf(names);
  }

  /** Why clients from outside must not, or can't, use these addresses, with the remedy. */
  public Optional<String> objection(String pod, Collection<HostPort> addresses) {
    Optional<String> name =
        addresses.stream().map(HostPort::host).filter(it -> !covers(it)).sorted().findFirst();
    return lack()
        .map(it ->
            "%s %s, and external access requires both TLS and authentication; run %s"
                .formatted(pod, it.cause(), it.remedy()))
        .or(() ->
            name.map(it ->
                "the certificate of %s lacks the name %s; issue one with that name: setkeeper rotate certificates"
                    .formatted(pod, it)));
  }

  /** What it lacks of TLS and enforced authentication; empty if it has both. */
  public Optional<Diagnostic> lack() {
    String auth = "setkeeper auth on, then setkeeper auth on --require";
    if (tls) {
      return requiresAuth
          ? Optional.empty()
          : Optional.of(SidecarCode.EXTERNAL_ACCESS.error("does not enforce authentication", auth));
    }
    return Optional.of(
        requiresAuth
            ? SidecarCode.EXTERNAL_ACCESS.error("has no TLS", "setkeeper tls on")
            : SidecarCode.EXTERNAL_ACCESS.error(
                "has no TLS and does not enforce authentication", "setkeeper tls on, " + auth));
  }

  private boolean covers(String host) {
    return names.stream().anyMatch(name -> covers(name, host));
  }

  /** Whether a name of a certificate is valid for a host. A star stands for the first label. */
  public static boolean covers(String name, String host) {
    int dot = host.indexOf('.');
    return name.equalsIgnoreCase(host)
        || (dot > 0 && name.equalsIgnoreCase("*" + host.substring(dot)));
  }
}
