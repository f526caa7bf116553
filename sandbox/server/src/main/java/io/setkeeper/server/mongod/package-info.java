/**
 * The choice of the mongod for the sandbox's pods: the one on the PATH, a binary that the user
 * names, a release from MongoDB's server or from conda-forge, or the stand-in.
 */
@NullMarked
package io.setkeeper.server.mongod;

import org.jspecify.annotations.NullMarked;
