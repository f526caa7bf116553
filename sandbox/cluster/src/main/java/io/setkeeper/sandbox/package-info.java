/**
 * A small Kubernetes on one machine, with the parts that a StatefulSet and its sidecars need: an
 * API server, controllers, a volume provisioner, and a node. The node runs pods as processes, each
 * with its own loopback address. {@link io.setkeeper.sandbox.Sandbox} starts all parts and keeps
 * their state in one directory.
 *
 * <p>The sandbox does not isolate pods. It has no deployments, jobs, network policies or resource
 * limits. For those, use kind or k3d.
 */
@NullMarked
package io.setkeeper.sandbox;

import org.jspecify.annotations.NullMarked;
