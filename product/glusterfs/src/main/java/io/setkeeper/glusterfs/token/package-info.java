/** The tokens that prove to a volume service who sends a request. */
@NullMarked
package io.setkeeper.glusterfs.token;

import org.jspecify.annotations.NullMarked;
