/** The manifests of a new replica set. Nothing here needs a cluster. */
@NullMarked
package io.setkeeper.authoring.create;

import org.jspecify.annotations.NullMarked;
