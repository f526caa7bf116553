/** The sidecar's HTTP endpoints: health, metrics, and mongod's preStop hook. */
@NullMarked
package io.setkeeper.keeper.http;

import org.jspecify.annotations.NullMarked;
