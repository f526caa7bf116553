/** The manifests of objects that were read from a cluster, with kubectl get or the like. */
@NullMarked
package io.setkeeper.manifests.live;

import org.jspecify.annotations.NullMarked;
