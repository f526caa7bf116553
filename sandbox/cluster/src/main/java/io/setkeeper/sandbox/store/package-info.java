/**
 * The store of API objects of every kind, as JSON trees in files. It manages names, uids, versions,
 * generations, watches, conflicts, finalizers, owners and garbage collection.
 *
 * <p>The store has no code for individual kinds. Their rules come from {@link
 * io.setkeeper.sandbox.store.ResourceType}, and the table of kinds is in {@code
 * io.setkeeper.sandbox.kinds}.
 *
 * <p>The store is made for one process and few objects: everything is in memory, under one lock.
 * Files are replaced as a whole by renaming, and are not synced to disk. They survive a crash of
 * the process, but not necessarily one of the machine.
 */
@NullMarked
package io.setkeeper.sandbox.store;

import org.jspecify.annotations.NullMarked;
