/** All that is known of one set, for a front end that shows it at once. */
@NullMarked
package io.setkeeper.status.detail;

import org.jspecify.annotations.NullMarked;
