/** Reads what the pods of a StatefulSet run. */
@NullMarked
package io.setkeeper.manifests.template;

import org.jspecify.annotations.NullMarked;
