@NullMarked
package io.setkeeper.junit;

import org.jspecify.annotations.NullMarked;
