/**
 * The safety rules that every run must keep, as code. The simulator checks them after every event,
 * and the sandbox's tests check them on what they observed. Each invariant is a class of its own.
 * None of them reads the reason of a decision: they judge what is done, not why.
 */
@NullMarked
package io.setkeeper.core.invariant;

import org.jspecify.annotations.NullMarked;
