/**
 * The API server: Kubernetes' HTTP API for the objects in the store, over TLS on a loopback
 * address.
 *
 * <p>A client needs a bearer token of this sandbox. Every token has full access: rbac objects are
 * stored but not enforced, and access reviews always allow the request.
 *
 * <p>Not supported: admission webhooks, custom resources, events.k8s.io, paging, responses as
 * protocol buffers (request bodies of the small kinds are read), watches over WebSocket, {@code
 * exec}, and port forwarding over SPDY. {@code managedFields} has only the managers that use
 * server-side apply.
 */
@NullMarked
package io.setkeeper.sandbox.api;

import org.jspecify.annotations.NullMarked;
