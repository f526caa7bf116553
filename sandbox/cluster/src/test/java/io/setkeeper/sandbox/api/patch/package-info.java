@NullMarked
package io.setkeeper.sandbox.api.patch;

import org.jspecify.annotations.NullMarked;
