/** The process of the maintenance CronJob, and the loop that it shares with the CLI. */
@NullMarked
package io.setkeeper.maintenance;

import org.jspecify.annotations.NullMarked;
