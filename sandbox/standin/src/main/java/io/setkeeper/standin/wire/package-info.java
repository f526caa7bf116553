/**
 * MongoDB's wire protocol: decodes requests and encodes replies. The commands of a connection run
 * one after the other on their own virtual thread. This package does not know what a command means.
 */
@NullMarked
package io.setkeeper.standin.wire;

import org.jspecify.annotations.NullMarked;
