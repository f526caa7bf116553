/**
 * The undo of a burst of writes. {@link io.setkeeper.repository.undo.Evidence} collects the past of
 * its documents, from the members or in the worker pod. {@link
 * io.setkeeper.repository.undo.DocumentVerdict} decides on each document, and {@link
 * io.setkeeper.repository.undo.Undo} writes.
 */
@NullMarked
package io.setkeeper.repository.undo;

import org.jspecify.annotations.NullMarked;
