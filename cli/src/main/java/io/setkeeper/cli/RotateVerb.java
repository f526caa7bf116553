package io.setkeeper.cli;

import picocli.CommandLine.Command;

/** {@code setkeeper rotate}. */
@Command(
    name = "rotate",
    description = {
      "Rotates the key file, a password or the certificates while the set is running. If it is"
          + " interrupted, run the same command to resume.",
      ClusterRights.WHICH_CLUSTER
    },
    synopsisSubcommandLabel = "WHAT",
    subcommands = {RotateKeyFileVerb.class, RotatePasswordVerb.class, RotateCertificatesVerb.class},
    mixinStandardHelpOptions = true)
final class RotateVerb {}
