/** The comparison of restored data with the data that there was. */
@NullMarked
package io.setkeeper.backup.proof;

import org.jspecify.annotations.NullMarked;
