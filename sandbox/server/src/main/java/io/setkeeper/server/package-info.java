/**
 * The server process of a sandbox. Other processes start, find and stop it here, and it runs the
 * sandbox and the members' proxies.
 */
@NullMarked
package io.setkeeper.server;

import org.jspecify.annotations.NullMarked;
