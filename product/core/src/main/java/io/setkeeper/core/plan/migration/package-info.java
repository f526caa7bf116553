/** The plan that moves a replica set from its source members to the pods that have joined it. */
@NullMarked
package io.setkeeper.core.plan.migration;

import org.jspecify.annotations.NullMarked;
