/**
 * The sidecar's log on standard output. Each entry is a line of text or a JSON object, with the
 * set, the pod and the config version.
 */
@NullMarked
package io.setkeeper.keeper.log;

import org.jspecify.annotations.NullMarked;
