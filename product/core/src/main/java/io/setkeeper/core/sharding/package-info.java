/**
 * The rules of a sharded cluster: which shards it has. Each replica set of the cluster is kept by
 * the rules of the package {@code reconcile}. Start with {@code ClusterReconciler}.
 */
@NullMarked
package io.setkeeper.core.sharding;

import org.jspecify.annotations.NullMarked;
