/**
 * The verb {@code tls}. It carries out the plan of {@link io.setkeeper.core.plan.TlsTransition} on
 * a set's objects.
 */
@NullMarked
package io.setkeeper.operations.tls;

import org.jspecify.annotations.NullMarked;
