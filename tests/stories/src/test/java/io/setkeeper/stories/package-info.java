/** Stories with real processes, which run from the built distribution. */
@NullMarked
package io.setkeeper.stories;

import org.jspecify.annotations.NullMarked;
