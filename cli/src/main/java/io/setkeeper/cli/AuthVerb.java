package io.setkeeper.cli;

import picocli.CommandLine.Command;

/** {@code setkeeper auth}. */
@Command(
    name = "auth",
    description = {
      "Enables or disables authentication with rolling restarts. If it is interrupted, run the"
          + " same command to resume.",
      ClusterRights.WHICH_CLUSTER
    },
    synopsisSubcommandLabel = "on|off",
    subcommands = {AuthOnVerb.class, AuthOffVerb.class},
    mixinStandardHelpOptions = true)
final class AuthVerb {}
