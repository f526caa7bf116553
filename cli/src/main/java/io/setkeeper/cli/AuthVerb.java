package io.setkeeper.cli;

import picocli.CommandLine.Command;

/** {@code setkeeper auth}. */
@Command(
    name = "auth",
    description = {
      "Switches the login on or off while the set works: one pod after the other. It can be"
          + " interrupted; the same command goes on.",
      ClusterRights.WHICH_CLUSTER
    },
    synopsisSubcommandLabel = "on|off",
    subcommands = {AuthOnVerb.class, AuthOffVerb.class},
    mixinStandardHelpOptions = true)
final class AuthVerb {}
