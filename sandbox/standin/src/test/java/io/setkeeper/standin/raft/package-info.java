@NullMarked
package io.setkeeper.standin.raft;

import org.jspecify.annotations.NullMarked;
