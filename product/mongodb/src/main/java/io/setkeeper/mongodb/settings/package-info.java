/**
 * Settings from environment variables, and those for authentication and TLS, which every process
 * beside a mongod takes. All faults are reported together.
 */
@NullMarked
package io.setkeeper.mongodb.settings;

import org.jspecify.annotations.NullMarked;
