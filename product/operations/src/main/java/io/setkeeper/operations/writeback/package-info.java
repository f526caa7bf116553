/** Keeps a user's manifests and Helm values in line with the live objects. */
@NullMarked
package io.setkeeper.operations.writeback;

import org.jspecify.annotations.NullMarked;
