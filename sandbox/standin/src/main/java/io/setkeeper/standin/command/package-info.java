/**
 * The commands: which ones are answered here, which ones go through the log, and which ones are
 * refused.
 */
@NullMarked
package io.setkeeper.standin.command;

import org.jspecify.annotations.NullMarked;
