/** Reads a running MongoDB, and fits a new StatefulSet to it: {@code create --join}. */
@NullMarked
package io.setkeeper.authoring.join;

import org.jspecify.annotations.NullMarked;
