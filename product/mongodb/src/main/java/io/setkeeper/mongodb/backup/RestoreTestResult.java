package io.setkeeper.mongodb.backup;

import java.time.Duration;
import java.time.Instant;

/**
 * The result of a restore test.
 *
 * @param ended when it ended
 * @param fault what is wrong, such as the collections that differ; empty if the data was identical
 */
public record RestoreTestResult(Instant ended, Duration took, String fault) {}
