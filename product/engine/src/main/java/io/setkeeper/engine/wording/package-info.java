/** The messages for the reasons that operations return. */
@NullMarked
package io.setkeeper.engine.wording;

import org.jspecify.annotations.NullMarked;
