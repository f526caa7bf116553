/** What all modes of a restore share: the request, the source, the target time and the pods. */
@NullMarked
package io.setkeeper.restore.common;

import org.jspecify.annotations.NullMarked;
