/** The client that reaches a replica set from outside its pods, and the errors that it reports. */
@NullMarked
package io.setkeeper.remote;

import org.jspecify.annotations.NullMarked;
