/**
 * The update of MongoDB manifests for current Kubernetes versions. Pure: texts go in, and texts and
 * the changes come out. The command reads and writes the files.
 */
@NullMarked
package io.setkeeper.manifests.modernize;

import org.jspecify.annotations.NullMarked;
