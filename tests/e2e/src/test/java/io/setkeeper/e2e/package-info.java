/**
 * The end-to-end tests of the recipe on a real Kubernetes. They check the result in mongod and in
 * Kubernetes, never in the logs of the sidecars.
 */
@NullMarked
package io.setkeeper.e2e;

import org.jspecify.annotations.NullMarked;
