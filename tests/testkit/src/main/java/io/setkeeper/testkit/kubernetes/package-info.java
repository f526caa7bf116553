/** The objects and the StatefulSet controller behind the fake API server. */
@NullMarked
package io.setkeeper.testkit.kubernetes;

import org.jspecify.annotations.NullMarked;
