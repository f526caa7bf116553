package io.setkeeper.glusterfs.gluster;

/**
 * A machine of the trusted storage pool.
 *
 * @param id its UUID
 * @param host the name or address by which the pool knows it
 * @param connected whether its glusterd answers
 * @param local whether it is this machine
 */
public record Peer(String id, String host, boolean connected, boolean local) {}
