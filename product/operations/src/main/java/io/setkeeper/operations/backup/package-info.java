/** The base backup that a user requests, with its restore test. */
@NullMarked
package io.setkeeper.operations.backup;

import org.jspecify.annotations.NullMarked;
