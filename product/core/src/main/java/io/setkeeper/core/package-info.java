/**
 * What Setkeeper decides: the values that describe a replica set and its StatefulSet ({@code
 * state}), the rules that pick the next action ({@code reconcile}), and what must hold after each
 * action ({@code invariant}).
 *
 * <p>Everything here is a pure function or a value. There is no I/O, no clock, no thread and no
 * log. Time and all observations come in as values, and the next action goes out as a value.
 *
 * <p>The comments give the source of what they say about MongoDB: <em>recorded</em> is a scenario
 * in {@code sandbox/standin/src/test/resources/mongod-replies}, with the answers of a real mongod;
 * <em>manual</em> is a page of MongoDB's manual; <em>source</em> is a file of MongoDB's source
 * code.
 */
@NullMarked
package io.setkeeper.core;

import org.jspecify.annotations.NullMarked;
