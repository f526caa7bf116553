/** Accessors for Kubernetes objects as JSON trees. */
@NullMarked
package io.setkeeper.manifests.json;

import org.jspecify.annotations.NullMarked;
