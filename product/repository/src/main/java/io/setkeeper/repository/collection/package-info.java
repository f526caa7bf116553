/**
 * What the CLI and the worker pod of a collection restore share, such as the running deployment.
 */
@NullMarked
package io.setkeeper.repository.collection;

import org.jspecify.annotations.NullMarked;
