/** Workloads with known causes of slowness, for {@code advise}. */
@NullMarked
package io.setkeeper.integration.advise;

import org.jspecify.annotations.NullMarked;
