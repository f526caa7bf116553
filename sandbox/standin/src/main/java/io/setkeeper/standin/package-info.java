/**
 * A stand-in for mongod, for laptops and tests where no mongod is installed. It answers MongoDB's
 * wire protocol and replica-set commands. The data is in memory and made durable by a Raft log.
 *
 * <p>It must never be used in production, and it is not a complete MongoDB. Features that it lacks
 * are refused with MongoDB's own errors.
 */
@NullMarked
package io.setkeeper.standin;

import org.jspecify.annotations.NullMarked;
