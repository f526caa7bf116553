/** The making of a set's certificates: by a CA of its own, or by cert-manager. */
@NullMarked
package io.setkeeper.engine.certificate;

import org.jspecify.annotations.NullMarked;
