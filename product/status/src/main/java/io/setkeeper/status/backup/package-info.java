/** The backup container of a StatefulSet, and the folder with its repository. */
@NullMarked
package io.setkeeper.status.backup;

import org.jspecify.annotations.NullMarked;
