/** Tests of the node's rules, and of the whole node with small shell scripts. */
@NullMarked
package io.setkeeper.sandbox.node;

import org.jspecify.annotations.NullMarked;
