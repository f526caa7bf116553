/** The checks of TLS, of credentials, and of the objects that a pod needs in order to restart. */
@NullMarked
package io.setkeeper.status.diagnosis;

import org.jspecify.annotations.NullMarked;
