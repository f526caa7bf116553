/** The tests of the provisioner. */
@NullMarked
package io.setkeeper.glusterfs.provisioner;

import org.jspecify.annotations.NullMarked;
