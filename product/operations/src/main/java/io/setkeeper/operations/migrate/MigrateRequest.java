package io.setkeeper.operations.migrate;

import io.setkeeper.core.plan.migration.Migration;

/**
 * What the user asks of {@code migrate}.
 *
 * @param ignoresClients whether clients that would fail are only reported
 * @param skipsRestoreTest whether the backups need not have passed a restore test
 */
public record MigrateRequest(
    Migration.Goal goal, boolean ignoresClients, boolean skipsRestoreTest) {}
