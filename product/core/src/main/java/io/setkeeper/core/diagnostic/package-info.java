/** The one type for errors and warnings that have a cause and a remedy. */
@NullMarked
package io.setkeeper.core.diagnostic;

import org.jspecify.annotations.NullMarked;
