@NullMarked
package io.setkeeper.sandbox.kinds;

import org.jspecify.annotations.NullMarked;
