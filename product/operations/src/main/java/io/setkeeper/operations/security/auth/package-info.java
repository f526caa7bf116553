/** The operation that switches the login on or off in a running set. */
@NullMarked
package io.setkeeper.operations.security.auth;

import org.jspecify.annotations.NullMarked;
