/**
 * A TCP proxy for clients outside the cluster.
 *
 * <p>Each member of the replica set has its own proxy, which listens on 127.0.0.1. The proxy passes
 * MongoDB's wire protocol through and replaces the members' addresses in hello and isMaster replies
 * with the addresses of their proxies. A driver outside the cluster therefore sees the whole set
 * and follows its failovers. Start reading at {@link io.setkeeper.proxy.ReplicaSetProxy}.
 *
 * <p>The proxy sends no commands of its own. Its caller tells it which members the set has. It does
 * not read TLS. Everything except hello passes byte for byte, so {@code rs.status()} and {@code
 * rs.conf()} show the members' names inside the cluster.
 */
@NullMarked
package io.setkeeper.proxy;

import org.jspecify.annotations.NullMarked;
