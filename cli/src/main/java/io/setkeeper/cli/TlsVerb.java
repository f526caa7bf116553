package io.setkeeper.cli;

import picocli.CommandLine.Command;

/** {@code setkeeper tls}. */
@Command(
    name = "tls",
    description = {
      "Enables or disables TLS with rolling restarts. If it is interrupted, run the same command"
          + " to resume.",
      ClusterRights.WHICH_CLUSTER
    },
    synopsisSubcommandLabel = "on|off",
    subcommands = {TlsOnVerb.class, TlsOffVerb.class},
    mixinStandardHelpOptions = true)
final class TlsVerb {}
