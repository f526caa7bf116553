/** The rotation of a declared user's password. */
@NullMarked
package io.setkeeper.operations.security.user;

import org.jspecify.annotations.NullMarked;
