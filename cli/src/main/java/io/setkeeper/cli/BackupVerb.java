package io.setkeeper.cli;

import picocli.CommandLine.Command;

/** {@code setkeeper backup}. */
@Command(
    name = "backup",
    description = "Takes a backup outside the schedule. To list the backups: setkeeper backups",
    synopsisSubcommandLabel = "now",
    subcommands = BackupNowVerb.class,
    mixinStandardHelpOptions = true)
final class BackupVerb {}
