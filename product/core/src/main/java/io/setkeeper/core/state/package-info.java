/**
 * The values that a decision is based on: what Kubernetes reports (StatefulSet, pods, PVCs, state
 * ConfigMap, Lease) and what each mongod reports (state, config). What could not be read is a value
 * of its own, never a default.
 */
@NullMarked
package io.setkeeper.core.state;

import org.jspecify.annotations.NullMarked;
