/** The data of a replica set for tests: loading it from files, and returning to it. */
@NullMarked
package io.setkeeper.server.seed;

import org.jspecify.annotations.NullMarked;
