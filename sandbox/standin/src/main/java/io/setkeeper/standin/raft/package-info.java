/**
 * The replicated log: a thin layer over Apache Ratis. It makes no decisions of its own; elections
 * happen when the caller requests them.
 */
@NullMarked
package io.setkeeper.standin.raft;

import org.jspecify.annotations.NullMarked;
