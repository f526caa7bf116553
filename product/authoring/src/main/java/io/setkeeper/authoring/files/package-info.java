/** Reads and writes the manifest files that a user names. */
@NullMarked
package io.setkeeper.authoring.files;

import org.jspecify.annotations.NullMarked;
