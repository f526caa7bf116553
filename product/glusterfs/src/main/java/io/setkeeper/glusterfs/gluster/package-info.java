/** The programs of GlusterFS: {@code gluster}, whose XML it reads, and {@code glusterfs}. */
@NullMarked
package io.setkeeper.glusterfs.gluster;

import org.jspecify.annotations.NullMarked;
