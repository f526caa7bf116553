/**
 * The verb {@code upgrade}. It carries out the plan of {@link io.setkeeper.core.plan.Upgrade} on a
 * set's objects.
 */
@NullMarked
package io.setkeeper.operations.upgrade;

import org.jspecify.annotations.NullMarked;
