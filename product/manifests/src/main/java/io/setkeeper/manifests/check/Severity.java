package io.setkeeper.manifests.check;

import java.util.Locale;

/** How serious a finding is. */
public enum Severity {
  /** The replica set does not form, or loses its data or its majority. */
  ERROR,
  /** It may do so, or the manifests do not show whether it does. */
  WARNING;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
