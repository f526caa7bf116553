/** The status of a replica set that is being migrated, as far as its pods show it. */
@NullMarked
package io.setkeeper.status.migration;

import org.jspecify.annotations.NullMarked;
