/**
 * The procedure that every rotation of a Secret shares, and the rotations of the key file and of
 * the sidecars' password.
 */
@NullMarked
package io.setkeeper.operations.security.rotate;

import org.jspecify.annotations.NullMarked;
