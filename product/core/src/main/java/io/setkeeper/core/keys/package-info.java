/** The keys of annotations and labels, for all modules. A released key never changes. */
@NullMarked
package io.setkeeper.core.keys;

import org.jspecify.annotations.NullMarked;
