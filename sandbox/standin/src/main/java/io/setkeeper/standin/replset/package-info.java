/**
 * The replies and errors of a replica-set member, as pure functions. They cover config documents
 * with mongod's defaults and rules, and the replies to hello, replSetGetStatus and
 * replSetGetConfig. Replies are made from an immutable {@link
 * io.setkeeper.standin.replset.ReplicaSetState}.
 *
 * <p>The model is mongod 5.0.7, as recorded in {@code src/test/resources/mongod-replies}.
 *
 * <p>This package uses no I/O, clock, threads or randomness. The caller provides all input.
 */
@NullMarked
package io.setkeeper.standin.replset;

import org.jspecify.annotations.NullMarked;
