/**
 * The builder of the container images, which needs no Docker daemon. It creates a root file system
 * in a directory, runs the program there to train its cache, and packs the layers with Jib.
 */
@NullMarked
package io.setkeeper.image;

import org.jspecify.annotations.NullMarked;
