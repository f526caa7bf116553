/** What the tests of several modules share. */
@NullMarked
package io.setkeeper.testkit;

import org.jspecify.annotations.NullMarked;
