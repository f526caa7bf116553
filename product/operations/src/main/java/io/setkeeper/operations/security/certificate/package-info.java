/**
 * The operations on the members' certificate and its CA: rotation, renewal, the repair of its
 * Secret, and the addition of host names.
 */
@NullMarked
package io.setkeeper.operations.security.certificate;

import org.jspecify.annotations.NullMarked;
