/** The repository, which restic keeps. */
@NullMarked
package io.setkeeper.backup.repository;

import org.jspecify.annotations.NullMarked;
