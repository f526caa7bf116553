/**
 * The training of the JVMs' ahead-of-time caches (JEP 514, JEP 515). A short run of a real sandbox
 * records what each program loads.
 */
@NullMarked
package io.setkeeper.server.train;

import org.jspecify.annotations.NullMarked;
