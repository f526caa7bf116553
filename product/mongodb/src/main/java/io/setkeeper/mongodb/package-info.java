/**
 * The sidecar's access to the mongods, over the official driver. It probes them and sends them
 * commands. Each mongod has a direct connection of its own, because the replica set's topology is
 * what changes here.
 *
 * <p>It makes no decisions and retries nothing. A mongod that does not answer is {@link
 * io.setkeeper.core.state.Mongod.Unknown}, with the reason.
 */
@NullMarked
package io.setkeeper.mongodb;

import org.jspecify.annotations.NullMarked;
