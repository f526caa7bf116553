/**
 * GlusterFS volumes for PersistentVolumeClaims.
 *
 * <p>The volume service ({@code service}) creates, grows and deletes them on a pool of machines. It
 * answers the requests of Kubernetes' own provisioner (up to 1.25). For later versions, {@code
 * provisioner} creates the PersistentVolumes, and {@code csi} mounts them on the nodes.
 */
@NullMarked
package io.setkeeper.glusterfs;

import org.jspecify.annotations.NullMarked;
