/** The manifests of MongoDB replica sets: read, checked and modernized. */
@NullMarked
package io.setkeeper.manifests;

import org.jspecify.annotations.NullMarked;
