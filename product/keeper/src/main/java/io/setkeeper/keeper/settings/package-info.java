/**
 * The sidecar's settings. They are read once from the environment, with the variables that users of
 * the old sidecar already have. All faults are reported together.
 */
@NullMarked
package io.setkeeper.keeper.settings;

import org.jspecify.annotations.NullMarked;
