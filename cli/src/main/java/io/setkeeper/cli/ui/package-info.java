/**
 * The server of {@code setkeeper ui}. The page's own files are in the resource folder {@code page}.
 */
@NullMarked
package io.setkeeper.cli.ui;

import org.jspecify.annotations.NullMarked;
