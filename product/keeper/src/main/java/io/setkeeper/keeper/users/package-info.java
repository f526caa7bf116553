/** The sidecar's reading and writing of declared users, roles and connection Secrets. */
@NullMarked
package io.setkeeper.keeper.users;

import org.jspecify.annotations.NullMarked;
