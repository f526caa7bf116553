package io.setkeeper.operations.upgrade;

import io.setkeeper.core.state.MongoVersion;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * What a user wants from an upgrade.
 *
 * @param target where it leads; empty to finish an upgrade to the release that runs
 * @param finish whether to set the FCV of the last release, too
 * @param provide provides the program of a release, where no image is pulled
 */
public record UpgradeRequest(
    Optional<UpgradeTarget> target,
    boolean finish,
    BiConsumer<MongoVersion, UpgradeTarget> provide) {}
