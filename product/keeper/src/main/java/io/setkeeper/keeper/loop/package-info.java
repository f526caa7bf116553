/**
 * The control loop, which runs core's reconciliation again and again: when an event arrives, at
 * once after an action, and after a maximum wait in any case.
 */
@NullMarked
package io.setkeeper.keeper.loop;

import org.jspecify.annotations.NullMarked;
