package io.setkeeper.cli;

import picocli.CommandLine.Command;

/** {@code setkeeper add}. */
@Command(
    name = "add",
    description = "Writes the manifest of another shard for a sharded cluster.",
    synopsisSubcommandLabel = "shard",
    subcommands = AddShardVerb.class,
    mixinStandardHelpOptions = true)
final class AddVerb {}
