/** The advice about a slow deployment: what costs the most, and what to do about it. */
@NullMarked
package io.setkeeper.status.advise;

import org.jspecify.annotations.NullMarked;
