/**
 * The plans for a running set, such as an upgrade. A plan is a list of steps. Each one changes the
 * members one by one, and leaves a healthy set.
 *
 * <p>Nothing remembers how far a plan has come. The steps that are left follow from the state of
 * the set, so a plan that was interrupted resumes when it is begun again, by anyone.
 */
@NullMarked
package io.setkeeper.core.plan;

import org.jspecify.annotations.NullMarked;
