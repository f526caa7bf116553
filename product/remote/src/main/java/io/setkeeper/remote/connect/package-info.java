/**
 * Local proxies for a replica set in any cluster. The mongods report the members, a watch reports
 * the pods, and all traffic goes through the API server's port-forward.
 */
@NullMarked
package io.setkeeper.remote.connect;

import org.jspecify.annotations.NullMarked;
