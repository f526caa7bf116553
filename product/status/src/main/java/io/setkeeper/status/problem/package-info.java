/**
 * The reasons why a set does not become healthy, each with its remedy. They are read from what the
 * API server knows: states, Events and logs.
 */
@NullMarked
package io.setkeeper.status.problem;

import org.jspecify.annotations.NullMarked;
