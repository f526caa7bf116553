/**
 * The preStop hook of the mongod container. The hook asks the sidecar, which answers as soon as
 * this mongod may exit.
 */
@NullMarked
package io.setkeeper.keeper.prestop;

import org.jspecify.annotations.NullMarked;
