/** The decision about which maintenance a set needs. */
@NullMarked
package io.setkeeper.core.maintenance;

import org.jspecify.annotations.NullMarked;
