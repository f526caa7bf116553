/** The single points of failure of a set: the nodes and zones that it can't do without. */
@NullMarked
package io.setkeeper.status.risk;

import org.jspecify.annotations.NullMarked;
