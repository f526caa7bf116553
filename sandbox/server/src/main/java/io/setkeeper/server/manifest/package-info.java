/** The objects that a sandbox creates from manifests, and the checks of them. */
@NullMarked
package io.setkeeper.server.manifest;

import org.jspecify.annotations.NullMarked;
