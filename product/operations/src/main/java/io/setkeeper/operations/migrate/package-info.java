/** The migration of a replica set from its source members to the pods that have joined it. */
@NullMarked
package io.setkeeper.operations.migrate;

import org.jspecify.annotations.NullMarked;
