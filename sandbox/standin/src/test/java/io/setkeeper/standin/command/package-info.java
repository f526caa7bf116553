@NullMarked
package io.setkeeper.standin.command;

import org.jspecify.annotations.NullMarked;
