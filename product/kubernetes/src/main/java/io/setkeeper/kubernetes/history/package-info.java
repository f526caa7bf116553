/** The stored form of a set's history, and the marks that Kubernetes' objects give rise to. */
@NullMarked
package io.setkeeper.kubernetes.history;

import org.jspecify.annotations.NullMarked;
