/**
 * The operation that switches TLS. It carries out {@link io.setkeeper.core.plan.TlsTransition} on a
 * set's objects.
 */
@NullMarked
package io.setkeeper.operations.security.tls;

import org.jspecify.annotations.NullMarked;
