/** The rehearsal: a copy of a deployment is restored, tested, and then removed or kept. */
@NullMarked
package io.setkeeper.rehearsal;

import org.jspecify.annotations.NullMarked;
