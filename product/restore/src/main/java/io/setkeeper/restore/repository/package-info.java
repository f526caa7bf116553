/**
 * The objects of a replica set of which only the repository is left. They come from the description
 * in the repository and from the user's files, or are generated. A restore then treats them like
 * those that it reads from a namespace.
 */
@NullMarked
package io.setkeeper.restore.repository;

import org.jspecify.annotations.NullMarked;
