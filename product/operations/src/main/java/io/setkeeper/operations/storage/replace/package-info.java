/**
 * The replacement of one member's volumes. It carries out the plan of {@link
 * io.setkeeper.core.plan.storage.Replace}, with the parts that a resize moves members with.
 */
@NullMarked
package io.setkeeper.operations.storage.replace;

import org.jspecify.annotations.NullMarked;
