/**
 * The single node. It assigns addresses to pods, runs their containers as processes of this
 * machine, probes and restarts them, and reports their status. Containers are not isolated: they
 * see the machine's files and processes.
 */
@NullMarked
package io.setkeeper.sandbox.node;

import org.jspecify.annotations.NullMarked;
