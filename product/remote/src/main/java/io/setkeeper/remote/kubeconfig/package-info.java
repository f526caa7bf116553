/**
 * Clients of API servers from kubeconfig files. A kubeconfig means what it means to kubectl.
 * fabric8 makes the requests, but it reads several settings differently or not at all, so they are
 * read here: the choice of the context, credential plugins, token files, impersonation, proxies and
 * {@code tls-server-name}.
 */
@NullMarked
package io.setkeeper.remote.kubeconfig;

import org.jspecify.annotations.NullMarked;
