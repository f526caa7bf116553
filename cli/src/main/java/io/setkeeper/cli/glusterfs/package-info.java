/** The command {@code glusterfs}: volumes for PVCs on a Gluster pool. */
@NullMarked
package io.setkeeper.cli.glusterfs;

import org.jspecify.annotations.NullMarked;
