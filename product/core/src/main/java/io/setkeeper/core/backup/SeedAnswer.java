package io.setkeeper.core.backup;

import io.setkeeper.core.state.HostPort;

/** A sidecar's answer to an empty member that asks to be seeded. */
public sealed interface SeedAnswer {
  /** The member may be seeded. It has this name in the config, or will get it. */
  record Granted(HostPort host) implements SeedAnswer {}

  /** The member must make an initial sync. The reason is a clause after "because". */
  record Refused(String why) implements SeedAnswer {}
}
