/** Tests of the whole sandbox, with shell scripts in place of MongoDB and its sidecar. */
@NullMarked
package io.setkeeper.sandbox;

import org.jspecify.annotations.NullMarked;
