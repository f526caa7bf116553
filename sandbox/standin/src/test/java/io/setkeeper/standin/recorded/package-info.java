/**
 * Tests that compare the stand-in with the recorded answers of a real mongod. They are in {@code
 * mongod-replies} in the test resources, whose README says what must agree and what may vary.
 */
@NullMarked
package io.setkeeper.standin.recorded;

import org.jspecify.annotations.NullMarked;
