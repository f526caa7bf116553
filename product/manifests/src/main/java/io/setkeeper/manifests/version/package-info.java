/** The MongoDB versions that are unsafe or unsupported, and the warnings about them. */
@NullMarked
package io.setkeeper.manifests.version;

import org.jspecify.annotations.NullMarked;
