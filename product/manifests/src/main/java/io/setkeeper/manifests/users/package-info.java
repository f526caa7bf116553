/** The Secrets that declare users and roles, and the objects that go with them. */
@NullMarked
package io.setkeeper.manifests.users;

import org.jspecify.annotations.NullMarked;
