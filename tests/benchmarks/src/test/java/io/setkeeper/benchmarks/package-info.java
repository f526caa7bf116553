/** The benchmarks that JMH runs. */
@NullMarked
package io.setkeeper.benchmarks;

import org.jspecify.annotations.NullMarked;
