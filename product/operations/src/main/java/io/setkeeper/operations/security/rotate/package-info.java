/**
 * The {@link io.setkeeper.operations.security.rotate.Rotation} of the secrets by which the members,
 * and the sidecars, know each other. These are in Secrets, which this package reads and writes.
 */
@NullMarked
package io.setkeeper.operations.security.rotate;

import org.jspecify.annotations.NullMarked;
