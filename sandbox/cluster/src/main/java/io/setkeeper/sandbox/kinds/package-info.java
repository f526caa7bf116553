/**
 * The table of the kinds that the sandbox serves, with their defaults, validation, columns of
 * {@code kubectl get} and other API versions.
 *
 * <p>Related packages: {@code store} stores the objects, {@code api} serves them, and {@code
 * controller} and {@code node} act on them.
 */
@NullMarked
package io.setkeeper.sandbox.kinds;

import org.jspecify.annotations.NullMarked;
