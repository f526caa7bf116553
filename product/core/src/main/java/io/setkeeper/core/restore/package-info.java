/** The decisions of an in-place restore. */
@NullMarked
package io.setkeeper.core.restore;

import org.jspecify.annotations.NullMarked;
