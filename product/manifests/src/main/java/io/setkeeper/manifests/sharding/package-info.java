/** The manifests of config servers, shards and routers, derived from a set that exists. */
@NullMarked
package io.setkeeper.manifests.sharding;

import org.jspecify.annotations.NullMarked;
