/**
 * The CSI node driver: mounts GlusterFS volumes for the pods of its node.
 *
 * <p>{@code Publication} reads and checks a request, {@code PublishStep} decides what is to do, and
 * {@code Node} does it.
 */
@NullMarked
package io.setkeeper.glusterfs.csi;

import org.jspecify.annotations.NullMarked;
