/**
 * The ways through proxies: those that the environment names, and a local one for HTTP clients that
 * can't use the others.
 */
@NullMarked
package io.setkeeper.remote.http;

import org.jspecify.annotations.NullMarked;
