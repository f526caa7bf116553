/** The terminal's front end of the operations: the loop, and the sentences for their reasons. */
@NullMarked
package io.setkeeper.cli.operation;

import org.jspecify.annotations.NullMarked;
