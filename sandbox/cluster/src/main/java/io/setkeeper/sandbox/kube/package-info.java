/**
 * Accessors for Kubernetes objects as JSON trees. They cover only the fields that the controllers
 * and the node use. All other fields pass through unchanged.
 */
@NullMarked
package io.setkeeper.sandbox.kube;

import org.jspecify.annotations.NullMarked;
