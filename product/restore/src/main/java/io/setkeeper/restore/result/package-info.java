/** The last steps for a healthy restored set. They read only Kubernetes and the set itself. */
@NullMarked
package io.setkeeper.restore.result;

import org.jspecify.annotations.NullMarked;
