/** Integration tests with real processes, which run from the built distribution. */
@NullMarked
package io.setkeeper.integration;

import org.jspecify.annotations.NullMarked;
