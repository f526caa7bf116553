/**
 * The reasons why a mongod has ended, read from the status of its pod: exit code, Kubernetes'
 * reason, and the last lines of the log. Pure.
 */
@NullMarked
package io.setkeeper.kubernetes.exit;

import org.jspecify.annotations.NullMarked;
