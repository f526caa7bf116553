/** The differences between manifests and live objects, and the edits that remove them. */
@NullMarked
package io.setkeeper.manifests.drift;

import org.jspecify.annotations.NullMarked;
