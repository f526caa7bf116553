/**
 * The objects that a set should have beside its StatefulSet, and their comparison with existing
 * ones. Begin at {@link io.setkeeper.manifests.desired.DesiredObjects}.
 */
@NullMarked
package io.setkeeper.manifests.desired;

import org.jspecify.annotations.NullMarked;
