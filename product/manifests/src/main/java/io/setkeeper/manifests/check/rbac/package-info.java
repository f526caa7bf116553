/** Advice on least privilege. Unlike the other checks, it is no part of a diagnosis. */
@NullMarked
package io.setkeeper.manifests.check.rbac;

import org.jspecify.annotations.NullMarked;
