package io.setkeeper.cli;

import picocli.CommandLine.Command;

/** {@code setkeeper drain}. */
@Command(
    name = "drain",
    description = "Takes a shard out of a sharded cluster.",
    synopsisSubcommandLabel = "shard",
    subcommands = DrainShardVerb.class,
    mixinStandardHelpOptions = true)
final class DrainVerb {}
