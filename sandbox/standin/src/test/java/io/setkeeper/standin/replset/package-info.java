/** Tests of the rules that no recording shows. */
@NullMarked
package io.setkeeper.standin.replset;

import org.jspecify.annotations.NullMarked;
