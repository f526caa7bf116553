/** The tests of the CSI node driver. */
@NullMarked
package io.setkeeper.glusterfs.csi;

import org.jspecify.annotations.NullMarked;
