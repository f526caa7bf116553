/** A MongoDB replica set for JUnit tests: {@link io.setkeeper.junit.MongoReplicaSet}. */
@NullMarked
package io.setkeeper.junit;

import org.jspecify.annotations.NullMarked;
