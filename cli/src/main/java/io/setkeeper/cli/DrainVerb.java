package io.setkeeper.cli;

import picocli.CommandLine.Command;

/** {@code setkeeper drain}. */
@Command(
    name = "drain",
    description = "Removes a shard from a sharded cluster.",
    synopsisSubcommandLabel = "shard",
    subcommands = DrainShardVerb.class,
    mixinStandardHelpOptions = true)
final class DrainVerb {}
