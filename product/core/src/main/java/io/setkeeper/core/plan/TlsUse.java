package io.setkeeper.core.plan;

/**
 * How the pods of a template use TLS.
 *
 * @param sidecars whether the sidecars connect to the mongods with TLS
 */
public record TlsUse(TlsMode mode, boolean sidecars) {
  /** The use in which the sidecars connect as the mongods do. */
  public static TlsUse of(TlsMode mode) {
    return new TlsUse(mode, mode.connectsWithTls());
  }

  /** Whether pods of both templates can run side by side: everybody reaches everybody. */
  public boolean mixesWith(TlsUse other) {
    return reaches(other) && other.reaches(this);
  }

  private boolean reaches(TlsUse other) {
    return other.mode.accepts(mode.connectsWithTls()) && other.mode.accepts(sidecars);
  }
}
