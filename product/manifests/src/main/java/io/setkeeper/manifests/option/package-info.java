/**
 * The editor and the check of mongod's options, for manifests and for the StatefulSet of a running
 * set.
 */
@NullMarked
package io.setkeeper.manifests.option;

import org.jspecify.annotations.NullMarked;
