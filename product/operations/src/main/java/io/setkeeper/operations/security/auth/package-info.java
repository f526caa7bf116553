/** The operation that enables or disables authentication in a running set. */
@NullMarked
package io.setkeeper.operations.security.auth;

import org.jspecify.annotations.NullMarked;
