/**
 * The checks of manifests: will this replica set form, and stay? Each check is a small pure
 * function from the objects to its findings.
 */
@NullMarked
package io.setkeeper.manifests.check;

import org.jspecify.annotations.NullMarked;
