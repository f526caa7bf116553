/** GlusterFS on this machine alone, for the sandbox. */
@NullMarked
package io.setkeeper.glusterfs.local;

import org.jspecify.annotations.NullMarked;
