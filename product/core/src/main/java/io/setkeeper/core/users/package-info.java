/** The users and roles that Secrets declare, and how they compare with those in MongoDB. */
@NullMarked
package io.setkeeper.core.users;

import org.jspecify.annotations.NullMarked;
