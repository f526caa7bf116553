/** The user's objects and options. */
@NullMarked
package io.setkeeper.manifests.model;

import org.jspecify.annotations.NullMarked;
