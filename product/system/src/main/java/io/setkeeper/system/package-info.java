/** Small mechanisms of the operating system that several modules need: files, programs, waiting. */
@NullMarked
package io.setkeeper.system;

import org.jspecify.annotations.NullMarked;
