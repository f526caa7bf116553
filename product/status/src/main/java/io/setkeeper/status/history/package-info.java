/** What happened to a set: the history that its sidecars keep, as values, text and JSON. */
@NullMarked
package io.setkeeper.status.history;

import org.jspecify.annotations.NullMarked;
