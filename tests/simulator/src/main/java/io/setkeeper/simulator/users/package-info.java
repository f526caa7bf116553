/** Declared users: their Secrets, what people do to them, and the invariants. */
@NullMarked
package io.setkeeper.simulator.users;

import org.jspecify.annotations.NullMarked;
