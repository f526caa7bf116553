/** The sidecar's metrics, for Prometheus. */
@NullMarked
package io.setkeeper.keeper.metrics;

import org.jspecify.annotations.NullMarked;
