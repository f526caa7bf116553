/** The state of the access from outside the cluster. */
@NullMarked
package io.setkeeper.status.external;

import org.jspecify.annotations.NullMarked;
