/**
 * The upgrade to another release of MongoDB, and the way back. They carry out the plans {@link
 * io.setkeeper.core.plan.Upgrade} and {@link io.setkeeper.core.plan.Rollback}.
 */
@NullMarked
package io.setkeeper.operations.upgrade;

import org.jspecify.annotations.NullMarked;
