/** What the Kubernetes cluster stores about a restore, so that it outlives its command. */
@NullMarked
package io.setkeeper.restore.state;

import org.jspecify.annotations.NullMarked;
