/** One run of {@code setkeeper maintain}: it reads a deployment, and carries out what is due. */
@NullMarked
package io.setkeeper.operations.maintain;

import org.jspecify.annotations.NullMarked;
