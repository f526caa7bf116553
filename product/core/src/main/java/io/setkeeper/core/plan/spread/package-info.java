/** The plan that spreads the voters of a set over nodes and zones again. */
@NullMarked
package io.setkeeper.core.plan.spread;

import org.jspecify.annotations.NullMarked;
