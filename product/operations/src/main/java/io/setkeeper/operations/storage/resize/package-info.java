/**
 * The change of the members' volumes. It carries out the plan of {@link
 * io.setkeeper.core.plan.storage.Resize} on a set's objects.
 */
@NullMarked
package io.setkeeper.operations.storage.resize;

import org.jspecify.annotations.NullMarked;
