/** What the backup process of a pod reports, and the sidecar and {@code status} show. Pure. */
@NullMarked
package io.setkeeper.mongodb.backup;

import org.jspecify.annotations.NullMarked;
