/** The faults that setkeeper-junit asks for. */
@NullMarked
package io.setkeeper.server.control;

import org.jspecify.annotations.NullMarked;
