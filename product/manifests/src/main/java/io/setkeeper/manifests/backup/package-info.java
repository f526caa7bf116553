/** The container that makes backups or restores one, for a cluster and for a sandbox. */
@NullMarked
package io.setkeeper.manifests.backup;

import org.jspecify.annotations.NullMarked;
